//===- tenon/Support/Tuning.h - The table of tuned constants --------------===//
//
// These constants were chosen for speed: the thresholds that select a method or a representation, the effort that a
// heuristic may take, and the work units that an operation is charged (see Budget.h). A different value can change the
// time, the evidence, or whether an answer is found, but must never make a verdict wrong. The limits on input are in
// docs/limits.md and beside their checks.
//
// There is one section for each library, in the order of docs/architecture.md. Its heading names the tables of
// `./dev bench` that exercise the library. A row that ends with "Set with" names the benchmark or the models that were
// used when it got its value. The other values are estimates without a recorded measurement.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_TUNING_H
#define TENON_SUPPORT_TUNING_H

#include "tenon/Support/Budget.h"

#include <cstddef>
#include <cstdint>

namespace tenon::tuning {

//===----------------------------------------------------------------------===//
// Support
//===----------------------------------------------------------------------===//

/// The number of size classes, 16 bytes apart, for which each thread keeps free lists of small memory blocks.
constexpr size_t FreeListSizeClassCount = 32;
/// Each thread's free list for one size class of small memory blocks holds at most about this many bytes.
constexpr size_t MaxFreeListBytes = 128 * 1024;
/// While another program runs, Tenon polls the budget at intervals of this many milliseconds.
constexpr int ChildProcessPollMilliseconds = 20;
/// The assumed rate, in bytes per second, at which a search frees its tables. It lengthens the grace period after an
/// interrupt or a timeout.
constexpr double BytesFreedPerSecond = 4e9;

//===----------------------------------------------------------------------===//
// IR/Code
//===----------------------------------------------------------------------===//

/// Within an atomic step, a loop over a bit set whose member type has at most this many values visits every position,
/// instead of searching for the next member.
constexpr int64_t MaxSetLoopValuesWithoutSkip = 32;
/// A list or sorted set with at most this capacity is checked and sent element by element. A longer one uses loops and
/// whole arrays.
constexpr uint32_t MaxElementwiseListCapacity = 8;
/// All-zero IR constants with at most this many scalars do not share storage, since creating or scanning them is faster
/// than a lookup.
constexpr size_t MaxUnsharedZeroScalars = 8;

//===----------------------------------------------------------------------===//
// IR/Passes (bench loops)
//===----------------------------------------------------------------------===//

/// The `layout` pass expands an array of at most this many scalars element by element, which is no larger than a loop.
/// For a symbolic N, this also limits the arrays inside an element of an N-sized array.
constexpr uint32_t MaxElementwiseColumnLength = 64;
/// Membership in a constant set tests a run of at least this many consecutive members as a range, instead of comparing
/// with each.
constexpr int64_t MinSetRunForRangeTest = 4;
/// To test one constant member of a set comprehension, the `layout` pass unrolls a domain of at most this many values.
constexpr int64_t MaxUnrolledComprehensionValues = 16;
/// For a symbolic N, a loop is vectorized only if its body has at most this many statements. The resulting values share
/// subexpressions, which some passes visit once per use.
constexpr size_t MaxVectorizedLoopStatements = 40;
/// A receive shifts a channel buffer of at most this capacity slot by slot, with constant indices. A longer buffer is
/// shifted by one block copy.
constexpr uint32_t MaxSlotwiseBufferCapacity = 32;
/// If the analysis that counts threads has more than this many abstract states at one point, it restarts with fewer
/// tracked variables.
constexpr size_t MaxThreadAnalysisStates = 2048;
/// A quantifier without steps that is inside a label, or calls a function with a loop, is unrolled if that gives at
/// most this many copies.
constexpr int64_t MaxCopiesOfPureQuantifier = 1024;
/// A `choose` that has labels or several steps, but does not need constants, is unrolled if that gives at most this
/// many copies.
constexpr int64_t MaxCopiesOfMultiStepChoose = 64;
/// A one-step `choose` over constant values, or a quantifier with steps over a state-dependent domain, is unrolled if
/// that gives at most this many copies.
constexpr int64_t MaxUnrolledShortRange = 8;
/// A quantifier with steps is unrolled into at most this many copies to make its arithmetic linear for the solver. The
/// cost is cubic in the number of copies, and is wasted if the data turns out to be finite.
constexpr int64_t MaxCopiesForLinearArithmetic = 32;
/// An unrolled `forall` or `exists` with steps over a state-dependent domain is joined as a chain if it has at most
/// this many copies, and otherwise as a balanced tree.
constexpr size_t MaxChainedQuantifierCopies = 256;

//===----------------------------------------------------------------------===//
// Core/Lts (bench compose, simulation)
//===----------------------------------------------------------------------===//

/// A list of labels is not searched for typos if it or the alphabet has more labels than this, because that would take
/// too long to be useful.
constexpr size_t MaxLabelsForTypoSearch = 20000;
/// The subset construction of a legal language reports its progress once in this many new states.
constexpr size_t LegalLanguageProgressInterval = 1024;

//===----------------------------------------------------------------------===//
// Core/Formats (bench tool)
//===----------------------------------------------------------------------===//

/// After this many bytes of one DOT statement, the parser gets larger chunks, which is faster but makes positions
/// inexact.
constexpr size_t MaxPreciseDotStatementBytes = 1 << 14;

//===----------------------------------------------------------------------===//
// Core/Search (bench beem, spin, large, compose)
//===----------------------------------------------------------------------===//

/// The on-the-fly liveness search allocates up to this many bytes for its state records without asking the memory
/// budget.
constexpr size_t MaxUncheckedProductRecordBytes = size_t(1) << 21;
/// The maximum number of 32-bit words in the record that the on-the-fly liveness search keeps for each system state, so
/// that it fits into a cache line. A power of two, and at least 4.
constexpr size_t MaxProductRecordWords = 16;
/// State vectors of up to this many bits are stored as they are. Shortening them would save too little to pay for the
/// encoding, or for rebuilding the table as the codes grow.
constexpr unsigned MaxUnencodedStateKeyBits = 32;
/// The base-2 logarithm of the number of entries in each thread's cache of recently inserted state keys.
constexpr unsigned RecentKeyCacheBits = 13;
/// The search for strongly connected components polls the budget once in this many visited states.
constexpr uint64_t SccSearchPollInterval = 4096;
/// If the search for strongly connected components may stop early, it precomputes this many successor lists for each
/// visited state, which limits the wasted work.
constexpr uint64_t SccSearchRowsPerVisit = 16;
/// While an explicit product is built, its transitions are collected in chunks of this many.
constexpr size_t ComposedTransitionsPerChunk = size_t(1) << 16;
/// In compositional minimization, the first strategy gets this many work units before the others start, because most
/// systems are easy for any strategy and should not pay for several.
constexpr Work FirstStrategyHeadStart = 10 * WorkPerMillisecond;
/// After branching bisimulation, compositional minimization may spend this many work units for each transition on a
/// coarser equivalence.
constexpr Work CoarseMinimizationWorkPerEdge = 1000;
/// In compositional minimization, a label that more groups than this share makes only adjacent groups candidates for
/// composition. Only this many groups with a label are considered for pruning a product.
constexpr size_t MaxGroupsLinkedByLabel = 16;
/// In compositional minimization, at most this many neighboring groups are used to prune a product.
constexpr size_t MaxPruningNeighbors = 16;
/// Compositional minimization tries at most this many of the best pairs of groups for a product within its size limit.
constexpr unsigned MaxOversizedCompositionTries = 6;
/// Partial-order reduction looks for local states that rule out an action only if at most this many components take
/// part in the action.
constexpr size_t MaxExclusionParticipants = 3;
/// To find local states that rule out an action, partial-order reduction explores a product of a few components only if
/// their state counts multiply to at most this.
constexpr size_t MaxExclusionProductStates = size_t(1) << 12;
/// Partial-order reduction stops looking for local states that rule out an action after exploring about this many
/// transitions.
constexpr size_t MaxExclusionSearchSteps = size_t(1) << 23;
/// The breadth-first search polls the budget once in this many states that its first thread expands.
constexpr size_t ExplorerPollInterval = 4096;
/// If states are slow to expand, the breadth-first search also polls the budget whenever its reductions have spent this
/// many work units.
constexpr Work MaxExplorerWorkBetweenPolls = 20 * WorkPerMillisecond;
/// A breadth-first search with at most this many states finishes its level before it stops at a limit on states.
constexpr size_t MaxStatesForFinishingLevel = 200'000;
/// A level of the breadth-first search is divided among the threads from this many states on.
constexpr size_t MinStatesForParallelLevel = 512;
/// The breadth-first search starts its threads only once it has this many states, because a smaller search takes less
/// time than starting them.
constexpr size_t MinStatesForSearchThreads = 8192;
/// When threads go through the stored states of a breadth-first level, each takes this many at a time.
constexpr size_t LevelScanBlockStates = 256;
/// The least initial capacity, in entries, of a segment of the compact state table.
constexpr size_t InitialLevelSegmentEntries = 32;
/// A segment of the compact state table grows by half from this many entries on. A smaller one grows fourfold.
constexpr size_t MinEntriesForSlowSegmentGrowth = 8192;
/// The compact state table prefetches the buckets of this many keys at a time.
constexpr size_t LevelTablePrefetchBatch = 128;
/// The deterministic parallel search prefetches the table slots of this many successors at a time.
constexpr size_t SuccessorLookupBatch = 128;
/// The deterministic parallel search aims at this many successors in a block of states, so that the block stays in the
/// cache.
constexpr size_t OrderedSearchBlockSuccessors = 1024;
/// The deterministic parallel search has up to this many blocks of states in progress for each thread. It starts its
/// threads after the transitions of that many blocks.
constexpr size_t OrderedSearchBlocksPerThread = 32;
/// The deterministic parallel search polls the budget at least once in about this many visited states.
constexpr size_t OrderedSearchPollInterval = 4096;
/// Partial-order reduction precomputes the bit sets of the actions that a component's states offer only if they take at
/// most this many 64-bit words.
constexpr size_t MaxOfferedActionSetWords = size_t(1) << 20;
/// An explicit-state search charges its work to the budget in batches of this many work units.
constexpr Work SearchWorkBatch = WorkPerMillisecond / 2;
/// The product of a network builds a dense table of a component's successors or enabled actions only if it has at most
/// this many entries.
constexpr size_t MaxComponentTableEntries = size_t(1) << 22;
/// Adjacent components share one lookup table of enabled actions if their states together have at most this many bits.
constexpr unsigned MaxJointLookupBits = 8;
/// To estimate how many states it covers, a search with symmetry reduction computes the orbit size of one in this many
/// states.
constexpr uint64_t OrbitSizeSampleInterval = 16;
/// The parallel liveness sweeps give up after reading each successor list this many times on average, which takes about
/// as long as the depth-first search.
constexpr uint64_t MaxLivenessSweepReadsPerState = 32;
/// The on-the-fly liveness search polls the budget once in this many product states. A power of two.
constexpr uint64_t RunSearchPollInterval = 4096;
/// The on-the-fly liveness search precomputes this many successor lists for each visited product state.
constexpr uint64_t RunSearchRowsPerVisit = 16;
/// To shorten each part of a lasso, the on-the-fly liveness search tries at most this many product states that it has
/// not visited.
constexpr size_t MaxLassoShortcutStates = 20'000;
/// While it builds a lasso, the on-the-fly liveness search polls the budget once in this many product states.
constexpr size_t LassoSearchPollInterval = 4096;
/// The search that reconstructs a shortest trace from breadth-first levels looks up about this many successors at a
/// time, so that they can be prefetched.
constexpr size_t TraceFinderPrefetchBatch = 64;
/// The search for shortcuts in a counterexample tries at most this many nondeterministic alternatives of each enabled
/// rule.
constexpr uint64_t MaxShortcutChoicesPerRule = 64;
/// A new random walk from a point of a counterexample may be this many times as long as the rest of the counterexample.
constexpr size_t ShorteningWalkLengthFactor = 4;
/// After a step is removed from a new random walk to a fault, the replay must rejoin the walk within this many steps.
constexpr size_t NewWalkRejoinHorizon = 64;
/// The on-the-fly simulation check inserts new pairs of states into its table once this many are waiting.
constexpr size_t SimulationInsertBatch = 128;
/// The on-the-fly simulation check polls the budget once in this many pairs of states.
constexpr size_t SimulationPollInterval = 4096;
/// The on-the-fly simulation check first propagates failures after exploring this many pairs of states, and again
/// whenever that number has doubled.
constexpr size_t PairsBeforeFirstSimulationSweep = 1024;
/// The simulation check makes at most this many passes over the failing pairs of states to shorten its counterexample
/// tree.
constexpr unsigned MaxSimulationTreeShortenings = 64;
/// The simulation check makes this many passes over all pairs of states before it tries to propagate failures with
/// counters, which need more memory.
constexpr unsigned SimulationSweepsBeforeCounters = 4;
/// Each partial state graph that is checked for an early violation has this many times the states of the previous one.
/// The factor is large because these checks are wasted if the property holds.
constexpr uint64_t PartialStateGraphGrowthFactor = 16;
/// State vectors are stored with tree compression from this many 64-bit words on. Shorter ones have too little in
/// common to pay for it.
constexpr unsigned MinWordsForTreeCompression = 5;
/// Tree compression processes this many successor vectors at a time.
constexpr size_t TreeCompressionBatch = 128;
/// A thread that shares a state table with others reserves room for this many states at a time. The table's initial
/// size is derived from it. A power of two.
constexpr size_t StateTableReservationBlock = 1024;
/// The size in bytes of the first chunk of state vectors in a single-threaded state table.
constexpr size_t StateTableFirstChunkBytes = size_t(1) << 14;
/// While a state table grows, it prefetches the slots of this many states ahead.
constexpr size_t RehashPrefetchDistance = 16;
/// While a state table grows, it polls the budget once in this many states.
constexpr size_t RehashPollInterval = size_t(1) << 20;
/// Precomputed successor lists are indexed by ranges of this many state numbers. No segment of lists crosses a multiple
/// of it.
constexpr size_t StoredRowsSpanStates = 128;
/// Precomputed successor lists are allocated in pages of this many 32-bit words.
constexpr size_t StoredRowsPageWords = size_t(1) << 19;
/// The work units charged for one step of verifying a candidate symmetry of a network.
constexpr Work WorkOfSymmetryCheckStep = 25;
/// The search for symmetries of a network tries to swap each index value with at most this many classes of
/// interchangeable values.
constexpr size_t MaxSymmetryClassesTried = 64;
/// The search for stuck threads continues after a violation, to find the nearest one, while it has completed at most
/// this many states.
constexpr uint64_t MaxStatesForNearestStuckSet = uint64_t(1) << 17;
/// The number of entries in each thread's cache of recent lookups for tree compression, chosen to fit into the
/// processor's cache.
constexpr size_t RecentTreeNodeCacheEntries = 16384;
/// State vectors are encoded to short codes this many at a time, so that they stay in the cache while all their pieces
/// are encoded.
constexpr size_t VectorEncodingBatch = 512;
/// When a counterexample is shortened, exact distances between local states guide the search only in components with at
/// most this many transitions.
constexpr size_t MaxTransitionsForDistanceTable = size_t(1) << 16;
/// Random walks stop recording visited states once they have seen this many, and no longer treat the system as small.
constexpr size_t MaxRecordedWalkStates = size_t(1) << 14;
/// A biased random walk takes the best of 2, 4, 8, ... random enabled rules. This is the number of these sizes that it
/// draws from.
constexpr unsigned WalkTournamentSizeCount = 5;
/// A random walk is probably trapped, and ends, after this many consecutive tries that change nothing, plus one for
/// each enabled rule.
constexpr unsigned MaxIneffectiveWalkTries = 64;
/// Random walks restart from a state with a rare value only if the path to it has at most this many steps.
constexpr size_t MaxWalkRestartDepth = size_t(1) << 20;
/// Random walks in a small system may give up after this many steps without a new state, plus StaleWalkStepsPerState
/// for each state seen.
constexpr uint64_t MinStaleWalkSteps = 1000;
/// For each state that they have seen, random walks in a small system take this many more steps without a new state
/// before they give up.
constexpr uint64_t StaleWalkStepsPerState = 100;
/// The length limit of a random walk is this many steps times the next element of the Luby sequence.
constexpr uint64_t RandomWalkLengthUnit = 128;
/// The maximum number of steps in one random walk.
constexpr uint64_t MaxRandomWalkLength = uint64_t(1) << 20;
/// The number of hashed counters with which random walks find rare values in states. A power of two.
constexpr uint64_t WalkValueCounterCount = uint64_t(1) << 16;
/// A search ignores this many work units of one-time setup before it measures the work per state, and then measures for
/// about as long again.
constexpr Work WorkGaugeWarmUpWork = 20 * WorkPerMillisecond;
/// A search measures its work per state on at least this many states.
constexpr uint64_t MinWorkGaugeSampleStates = 64;

//===----------------------------------------------------------------------===//
// Core/Program (bench engines)
//===----------------------------------------------------------------------===//

/// While a run is translated to a system with expanded choices, the cache of steps is cleared when it has more tuples
/// of locations than this.
constexpr size_t MaxCachedPlacesInRunTranslation = 100;
/// An assumed bound on a sum narrows the intervals of at most this many of its summands.
constexpr size_t MaxSummandsNarrowedByBound = 4;
/// The numbers of an array value get copy-on-write storage from this many elements on. Copying fewer is just as cheap
/// as sharing them.
constexpr size_t MinSharedElementsLength = 16;
/// The work units charged for each value of a choice when a transition is expanded into copies.
constexpr Work WorkOfTransitionCopy = 4000;
/// For the solver, choices are expanded only if that gives at most this many transition copies. Otherwise they become
/// inputs of the solver.
constexpr double MaxChoiceCopiesForSolver = 4096;
/// In the interval analysis, an interval may grow this many times before it is widened.
constexpr unsigned MaxIntervalGrowthsUnwidened = 2;
/// An interval that has grown at most this many times is widened to the next threshold, and afterwards to the outermost
/// one.
constexpr unsigned MaxGrowthsToNextThreshold = 10;
/// An interval that has grown more than this many times is widened to the limits of its variable.
constexpr unsigned MaxIntervalGrowths = 12;
/// A quantifier, sum or loop without free variables is folded to a constant only if that takes at most this many
/// iterations.
constexpr uint64_t MaxConstantFoldingIterations = 1 << 17;
/// The work units charged for each index value when a quantifier, sum or other binder is expanded.
constexpr Work WorkOfBinderInstance = 1500;
/// The work units charged for each term that the expansion of binders creates.
constexpr Work WorkOfExpandedTerm = 900;

//===----------------------------------------------------------------------===//
// Core/Solver (bench engines)
//===----------------------------------------------------------------------===//

/// Predicate abstraction eliminates quantified variables with small domains by enumeration, up to this many
/// combinations of values.
constexpr size_t MaxQuantifierExpansionCases = 64;
/// A SAT call first runs for at most this many conflicts without a watchdog thread, since most calls are short.
constexpr int64_t MaxUnwatchedSatConflicts = 1000;
/// A SAT call first runs for at most this many propagations without a watchdog thread, since most calls are short.
constexpr int64_t MaxUnwatchedSatPropagations = 2'000'000;
/// A SAT call that runs in slices, to poll the budget between them, gets this many propagations in the first slice,
/// plus one for each variable.
constexpr int64_t FirstSatSlicePropagations = 50'000;
/// The search for the simplest real value in a solver's model tries denominators up to this number.
constexpr int64_t MaxLeastValueDenominator = 16;
/// An SMT check first runs for at most this many of Z3's resource units without a watchdog thread, since most checks
/// are short.
constexpr uint64_t MaxUnwatchedSmtEffort = 100'000;
/// The fixed work units charged for each SMT check.
constexpr Work WorkOfSmtCheck = 100'000;
/// The work units charged for one of Z3's resource units in linear arithmetic. The simplex method counts each changed
/// entry of a row, which is far cheaper than Z3's other steps.
constexpr Work WorkOfLinearSmtEffort = 160;

//===----------------------------------------------------------------------===//
// Core/CompiledSteps (bench beem, twins, loops)
//===----------------------------------------------------------------------===//

/// A symmetry circuit charges its budget once for this many operations.
constexpr size_t CircuitOperationsPerCharge = 4096;
/// The work of one operation on a symmetry circuit, which is about one table lookup.
constexpr Work WorkOfCircuitOperation = 100;
/// In a symmetry circuit, an operator whose operands have more pairs of values than this gets an opaque result.
constexpr size_t MaxCircuitValuePairs = 1 << 16;
/// The limit on SAT conflicts in a symmetry proof, about a second. A query that needs more usually needs far more.
constexpr uint64_t MaxSymmetrySatConflicts = 25'000;
/// Jump threading in compiled steps remembers at most this many facts on an edge, which keeps compilation linear.
constexpr size_t MaxJumpThreadingFacts = 64;
/// Jump threading in compiled steps joins its unresolved jumps if there are more than this, which keeps compilation
/// linear.
constexpr size_t MaxUnresolvedJumps = 32;
/// A WriteBits instruction is merged with one for the same word at most this many instructions earlier.
constexpr size_t WriteBitsMergeDistance = 64;
/// A system is listed as guarded commands for symbolic searches only if it is estimated to have at most this many.
constexpr double MaxGuardedCommands = 1 << 18;
/// A cache of step outcomes is split at this many entries. It is also the lowest limit on the entries of such a cache.
constexpr size_t StepMemoEntriesBeforeSplit = 2048;
/// A cache of step outcomes is cleared above this many entries, however slow its rules are.
constexpr size_t MaxStepMemoEntries = size_t(1) << 16;
/// The bytes that all caches of step outcomes may take in one thread.
constexpr size_t MaxStepMemoBytes = size_t(32) << 20;
/// A cache of step outcomes that mostly misses is split early once its misses have cost this much work.
constexpr Work MinWorkToSplitStepMemo = 200'000;
/// A cache of step outcomes with at most this many rules is not split early for its misses.
constexpr size_t MaxRulesOfUnsplitStepMemo = 4;
/// A cache of step outcomes may have this many entries for each unit of work that one miss costs.
constexpr Work StepMemoEntriesPerWork = 64;
/// Binders are expanded for planning reductions only if that gives at most this many instances of their bodies.
constexpr double MaxPlanExpansionInstances = 1e6;
/// The work of one transition that expanding choices for a plan creates, including the reduction passes.
constexpr double WorkOfExpandedTransition = 100'000;
/// The work of one instance of a binder's body that expanding for a plan creates, including the reduction passes.
constexpr double WorkOfExpandedBinderBody = 3000;
/// The work for each term of a system, in the advance estimate of compiling all its steps.
constexpr Work WorkOfCompilingSystemTerm = 2000;
/// A search keeps the loops of its steps, instead of expanded steps, if some bit set has more possible members than
/// this.
constexpr uint32_t MaxBitSetSizeToExpandSteps = 32;
/// Guessing symmetries by types looks for thread identities only in scalars and array indices with at most this many
/// values.
constexpr uint64_t MaxIdentitySiteValues = 64;
/// Guessing symmetries ignores the links from steps to array elements if there are more than this.
constexpr size_t MaxArrayElementLinks = 200'000;
/// The work of evaluating one term while linking steps to array elements for a symmetry guess.
constexpr Work WorkOfElementLinkTerm = 40;
/// The work limit for linking all steps to array elements for a symmetry guess.
constexpr Work MaxElementLinkWork = 300 * WorkPerMillisecond;
/// Steps with a choice whose values cannot be skipped are fused into one routine only up to this many combinations of
/// values.
constexpr uint64_t MaxFusedChoiceCombinations = 64;
/// The search for a growing variable stops once a variable has had more than this many values.
constexpr size_t MaxGrowthSearchValues = 1 << 14;
/// A variable that has had at most this many values, and has not overflowed, does not count as growing.
constexpr size_t MaxValuesOfSteadyVariable = 256;
/// The search for a growing variable sees this many states before it may stop for lack of new values.
constexpr size_t MinGrowthSearchStates = 30'000;
/// The search for a growing variable stores at most this many states.
constexpr size_t MaxGrowthSearchStates = 1 << 20;
/// The search for a growing variable stores at most this many 64-bit words of states.
constexpr size_t MaxGrowthSearchWords = 1 << 24;
/// The search for a growing variable switches between its two search orders after expanding this many states.
constexpr size_t GrowthSearchStatesPerTurn = 256;
/// The search for a growing variable goes on for this many times the number of states that it had seen at the last new
/// value.
constexpr size_t GrowthSearchPatienceFactor = 2;
/// The work of one successor in the search for a growing variable.
constexpr Work WorkOfGrowthSearchSuccessor = 200;
/// Searches and symmetry proofs treat a list or sorted set as long, and guess its real length, if its capacity exceeds
/// this.
constexpr unsigned MaxCapacityOfShortList = 4;
/// The best-first search for the longest list sees at most this many states.
constexpr size_t MaxListLengthSearchStates = 2000;
/// The total number of steps in the random walks that look for the longest list.
constexpr unsigned ListLengthWalkTotalSteps = 2000;
/// The random walks that look for the longest list restart after this many steps.
constexpr unsigned ListLengthStepsPerWalk = 500;
/// The factor by which the space for lists in a state grows when a search restarts for lack of it.
constexpr unsigned ReservedListGrowthFactor = 2;
/// The factor by which the space for the members of sparse sets in a state grows when a search restarts for lack of it.
constexpr unsigned ReservedSetGrowthFactor = 4;
/// The work of one instruction of compiled steps, unless it runs as machine code that records no accessed bits.
constexpr Work WorkOfPackedInstruction = 3;
/// The work of calling one routine of compiled steps.
constexpr Work WorkOfPackedRoutineCall = 3;
/// The work of looking up the action number of a NamedStep, besides one unit for each byte of its key.
constexpr Work WorkOfNamedStepLookup = 80;
/// The work of copying one array element in compiled steps.
constexpr Work WorkOfPackedElementCopy = 4;
/// If steps already have machine code that records accessed bits, they run this many times longer before they get code
/// that does not.
constexpr Work SecondJitDelayFactor = 8;
/// A Boolean array is stored as a list of its true positions if that is at least this many times shorter.
constexpr uint64_t MinSparseSetSavingFactor = 4;
/// The limit on the loop iterations of one compiled step in one state, which take about a second.
constexpr int64_t MaxLoopIterationsPerStep = int64_t(1) << 26;
/// The work of asking one CandidateScan for the next value of a loop in compiled steps.
constexpr Work WorkOfCandidateScan = 8;
/// The unit of work when compiled steps fall back to exact evaluation. A term costs two, and one more for every eight
/// array elements.
constexpr Work WorkOfExactEvaluation = 100;
/// In a state with shortened lists, a CandidateScan skips at most this many false elements of a list at a time.
constexpr int64_t MaxListElementsPerScan = 8;
/// The depth limit of a CandidateScan, which is a tree and so may be exponential in a term with sharing.
constexpr unsigned MaxCandidateScanDepth = 8;
/// The iterations of color refinement after data links are added to the graph of steps. More would only save a few
/// failed symmetry guesses.
constexpr unsigned LinkColoringIterations = 3;
/// Color refinement for a symmetry guess stops after this many iterations in a row without a change.
constexpr unsigned StableColoringIterations = 2;
/// The limit on the iterations of color refinement for a symmetry guess. Each spreads colors by one step.
constexpr unsigned MaxColoringIterations = 64;
/// Compiled steps recompute a loop-invariant term of up to this many instructions, and cache a larger one.
constexpr unsigned MaxInlinedInvariantSize = 3;
/// Compiled steps inline a shared term of up to this many instructions wherever its value is not known yet.
constexpr unsigned MaxInlinedTermInstructions = 16;
/// A fused routine of compiled steps inlines a large shared condition at most this many times.
constexpr unsigned MaxConditionInlineCopies = 4;
/// Compiled steps unroll nested quantifiers and sums only if that gives at most this many instances of their bodies.
constexpr uint64_t MaxUnrolledBinderInstances = 32;
/// Compiled steps unroll a loop over a bit set up to this many possible members. Above that, skipping to the members is
/// faster.
constexpr int64_t MaxUnrolledSetLoopLength = 6;
/// Compiled steps unroll a loop over a list only up to this capacity, because a loop stops at the length and unrolled
/// code does not.
constexpr int64_t MaxUnrolledListLoopLength = 2;
/// Compiled steps unroll an innermost loop that depends on an enclosing one if it has at most this many iterations.
constexpr int64_t MaxUnrolledInnerLoopLength = 5;
/// A step that takes this much work in one state counts toward naming its statement in progress messages.
constexpr Work MinWorkOfSlowStep = 20'000;
/// The work between two checks of whether one statement dominates a search.
constexpr Work SlowStatementCheckInterval = 100 * WorkPerMillisecond;
/// A symmetry never renames the values of a slot that has more than this many.
constexpr uint64_t MaxSymmetryRenamedValues = 1024;
/// A random projection of steered walks has about 1, 2, 4 or 8 times this many bits.
constexpr unsigned MinWalkProjectionBits = 8;
/// Steered walks choose a new projection once the archived states for the old one take more bytes than this.
constexpr size_t MaxWalkArchiveBytes = size_t(12) << 20;
/// Steered walks choose a new projection after this many walks without a new value, plus a quarter of the archive's
/// size.
constexpr size_t MinFruitlessWalksPerProjection = 256;
/// A steered walk compares a random start state with this many others, and takes the least visited.
constexpr unsigned ExtraWalkStartCandidates = 3;
/// The lowest limit on the steps that a steered walk takes without seeing a new projected value.
constexpr size_t MinFruitlessWalkSteps = 2;
/// The limit on a steered walk's steps without a new projected value is doubled at random up to this many times.
constexpr size_t MaxFruitlessWalkDoublings = 8;
/// The bounds of a constant or loop counter at each location are computed only if its type has at most this many
/// values.
constexpr uint64_t MaxBoundedCounterValues = 256;
/// The fixed work of building one step and finding the slots that it reads and writes. Set with `./dev bench twins`.
constexpr Work WorkOfStepAccessAnalysis = 3000;
/// The work for each term in building a step and finding the slots that it reads and writes. Set with `./dev bench
/// twins`.
constexpr Work WorkOfTermAccessAnalysis = 400;
/// Case splitting for a symmetry guess stops after evaluating this many terms of one step.
constexpr uint64_t MaxCaseSplitTermVisits = 1'000'000;
/// Guessing symmetries tries each value of a slot only if it has at most this many.
constexpr uint64_t MaxSlotValuesToSplit = 64;
/// The work of adding an entry to a cache of step outcomes, in judging whether the cache saves work.
constexpr Work WorkOfStepMemoInsertion = 100;
/// How many times faster steps are assumed to run as machine code without a cache, in judging whether the cache saves
/// work.
constexpr Work UncachedStepSpeedup = 2;
/// The work of one lookup in a cache of step outcomes.
constexpr Work WorkOfStepMemoLookup = 10;
/// A cache of step outcomes with fewer hash slots than this is filled only to an eighth, instead of a third, to avoid
/// collisions.
constexpr unsigned MaxSlotsOfSparseStepMemo = 1000;
/// In a system with one thread, the steps of a location with at least this many transitions are not merged into the
/// preceding step.
constexpr size_t MinBranchesToSkipMerging = 8;
/// The number of sampled states in the first, quick test of whether persistent sets save work.
constexpr uint64_t PersistentSetPretestStates = 40;
/// The number of sampled states, with and without persistent sets, that decide whether these save work.
constexpr uint64_t PersistentSetSampleStates = 400;
/// The reductions that list all steps of a system, such as symmetry, are skipped if it has more steps than this.
constexpr size_t MaxStepsListedForReductions = 5000;
/// Persistent sets are not used with more steps than this, because each state takes a pass over all steps.
constexpr size_t MaxStepsForPersistentSets = 1000;
/// The work of finding the compiled steps of one rule that is not fused with others.
constexpr Work WorkOfUnfusedRule = 10;
/// The work of trying one compiled step that is not fused with others, and again of each attempt at a successor by it.
constexpr Work WorkOfUnfusedStep = 10;
/// The work of finishing one successor of compiled steps, besides one unit for each word of the state.
constexpr Work WorkOfCompiledSuccessor = 15;
/// The most combinations of inputs to try for one step in one state. Beyond that, the step is skipped and the search is
/// incomplete.
constexpr uint64_t MaxInputCombinationsPerStep = 3'000'000;
/// A search does not list the paths of a loop if this many random estimates all exceed MaxInputCombinationsPerStep by
/// the factor below.
constexpr int64_t LoopPathSampleCount = 8;
/// An estimate exceeds the true number of paths by this factor with a probability of at most its inverse.
constexpr uint64_t LoopPathEstimateMargin = 16;
/// The rules of a location are compiled into one routine after this many runs, which take about as long as compiling.
constexpr unsigned RunsBeforeFusingRules = 200;
/// Partial-order reduction merges at most this many consecutive steps without storing a state.
constexpr unsigned MaxMergedEagerSteps = 1000;
/// Guessing symmetries from constants stops after this much proof work without a success.
constexpr Work MaxFruitlessSymmetryWork = 250 * WorkPerMillisecond;
/// Guessing symmetries from constants stops matching a graph of steps after visiting this many edges without a success.
constexpr uint64_t MaxFruitlessMatchingEdges = 2'000'000;
/// The paths through one statement are compiled into one routine from the start if there are at least this many.
constexpr size_t MinPathsToCompileTogether = 4;
/// Splitting a guard looks for shared conjuncts in disjunctions that are nested at most this deep.
constexpr unsigned MaxSharedConjunctDepth = 3;
/// The fixed work of preparing and compiling one step. Set with `./dev bench twins`.
constexpr Work WorkOfCompilingStep = 10'000;
/// The work for each term in preparing and compiling a step.
constexpr Work WorkOfCompilingStepTerm = 1000;
/// Symmetries are guessed from types only if a state has at most this many usable slots.
constexpr unsigned MaxSlotsForTypeSymmetry = 4096;
/// In a symmetry proof, a slot with more values than this gets separate cases for only some of them.
constexpr uint64_t MaxEnumeratedSlotValues = 64;
/// In a symmetry proof, a slot of a sorted set gets a separate case for up to this many values, because sorting must
/// compare them.
constexpr uint64_t MaxEnumeratedSortedValues = 1024;
/// A symmetry proof gives up on a step with more combinations of input values than this.
constexpr uint64_t MaxSymmetryInputCombinations = 1 << 14;
/// The work limit for all symmetry proofs on one circuit.
constexpr Work MaxSymmetryProofWork = 10'000 * WorkPerMillisecond;
/// Machine code copies a state of up to this many words inline, and calls the interpreter for a longer one.
constexpr size_t MaxInlineStateCopyWords = 16;

//===----------------------------------------------------------------------===//
// Core/Ltl (bench liveness)
//===----------------------------------------------------------------------===//

/// A Büchi automaton is not reduced by simulation if its states times its edges exceed this, because that would take
/// too long for what it gains.
constexpr uint64_t MaxBuchiSimulationSize = uint64_t(1) << 22;
/// An LTL conjunction or disjunction with more operands than this is not searched for operands that others imply. Its
/// square limits the operand pairs in one syntactic test of implication.
constexpr size_t MaxLtlOperandsForAbsorption = 128;
/// An LTL conjunction or disjunction with more operands than this is not searched for operands that contradict each
/// other.
constexpr size_t MaxLtlOperandsForContradiction = 16;
/// The progression of LTL formulas charges the budget once in this many operations.
constexpr Work LtlProgressionPollInterval = 4096;
/// The work units charged for one operation in the progression of LTL formulas.
constexpr Work WorkOfLtlProgressionStep = 250;

//===----------------------------------------------------------------------===//
// Core/Control (bench controllers)
//===----------------------------------------------------------------------===//

/// A controller with more states than this is reduced, if possible, to one that tracks only some components.
constexpr uint32_t MaxReadableControllerStates = 200;
/// The most states of a controller that is annotated with plant states, or that tracks only some components.
constexpr uint32_t MaxNamedControllerStates = 10'000;
/// A controller with more states than this is not minimized. Set with test/bench/Inputs/workshop.fsp.
constexpr uint32_t MaxStatesToMinimizeController = 200'000;
/// After an early win, synthesis explores about this many more transitions to make the controller more permissive.
constexpr uint64_t MaxPermissiveGameTransitions = 16'000'000;
/// The search for goals to drop or actions to control explores at most this many game states in total.
constexpr uint64_t MaxRemedySearchStates = 500'000;
/// The search for goals to drop or actions to control counts this many states for setting up each variant of the game.
constexpr uint64_t RemedyVariantSetupStates = 200;

//===----------------------------------------------------------------------===//
// Front/Syntax
//===----------------------------------------------------------------------===//

/// The parser corrects the tokens of one definition and parses it again at most this many times.
constexpr unsigned MaxSyntaxRecoveryAttempts = 10;
/// Error recovery gives up on a definition once it has parsed this many tokens again.
constexpr size_t MaxSyntaxRecoveryTokens = 1000000;

//===----------------------------------------------------------------------===//
// Front/Sema
//===----------------------------------------------------------------------===//

/// If the body of a quantifier may fail, it is also type-checked for each index value, to report constant failures at
/// compile time, provided that this makes at most this many instances together with those already expanded.
constexpr int64_t MaxInstancesCheckedForFailure = 1024;
/// The explanation of a violated condition shows the value of a quantifier's index only if that value is a constant or
/// has at most this many scalars, because each scalar takes a binary search.
constexpr uint64_t MaxScalarsInExplainedIndex = 64;
/// With a symbolic N, the maximum number of values or labels that an index or a label can expand to. The analysis
/// declines a model with more.
constexpr int64_t MaxParametricLabelExpansion = 4096;
/// With a symbolic N, the analysis declines a system that has more than about this many processes and threads, counting
/// two for each family.
constexpr size_t MaxParametricLeaves = 300;
/// With a symbolic N, the analysis declines a system whose compositions are nested deeper than this.
constexpr size_t MaxParametricNestingDepth = 100;
/// Once the flattened composites have this many label operations, summed over their leaves, a composite that is nested
/// in another is flattened only on demand. Set with test/bench/growth.py.
constexpr size_t MaxEagerFlatteningWork = 100'000;
/// After this many composites have failed to flatten, the composites that others use are no longer searched for further
/// errors.
constexpr size_t MaxFailedFlattenings = 20;
/// The definite assignment analysis stops unrolling loops once it has analyzed this many statements of one component or
/// condition.
constexpr size_t MaxUnrolledDefiniteAssignment = 100'000;

//===----------------------------------------------------------------------===//
// Lower (bench loops, twins)
//===----------------------------------------------------------------------===//

/// The translation of a component polls its budget after this many actions and tests on the paths of its steps.
constexpr size_t StepPiecesPerBudgetPoll = 4096;
/// A power with a constant exponent up to this one is lowered to a product, which all engines support.
constexpr int64_t MaxExponentLoweredToProduct = 64;
/// The enumeration of the solutions of `initially` gives up once they hold more than this many scalar values in all.
constexpr size_t MaxListedInitialScalars = 1 << 24;
/// The solutions of `initially` are enumerated or sampled only if the variables to assign have at most this many scalar
/// elements.
constexpr size_t MaxInitialSolverScalars = 4096;
/// The work units that the backtracking search for `initially` is charged for each subterm into which it substitutes a
/// value.
constexpr Work WorkPerInitialSolverTerm = 50;
/// The enumeration of the solutions of `initially` gives up after trying this many values in all.
constexpr size_t MaxInitialSolverAssignments = 1 << 22;
/// An attempt to sample a solution of `initially` may try this many values per scalar element before it restarts.
constexpr size_t InitialSampleTriesPerScalar = 8;
/// Attempts to sample `initially` cycle through this many probabilities (1, 1/2, 1/4, ...) of starting an element at a
/// random value instead of its least one.
constexpr unsigned InitialSampleRandomnessLevels = 4;
/// The binders of an `initially`, a `bound` or an invariant with `old` are unrolled in the lowered system if that takes
/// at most this many instances.
constexpr uint64_t MaxRestrictionBinderInstances = 256;
/// The binders of `initially` are unrolled for the search of its solutions if that takes at most this many instances.
constexpr uint64_t MaxInitiallyBinderInstances = 1 << 16;
/// The work allowed for enumerating the solutions of `initially` if the caller wants them only when that is quick.
constexpr Work QuickInitialEnumerationWork = 200 * WorkPerMillisecond;
/// The run-length encoder of component states compares this many values at once while it skips a long run.
constexpr size_t RunLengthScanBlockSize = 32;
/// The work units charged for testing one transition's guard while a component's LTS is built.
constexpr Work WorkPerComponentLtsGuard = 100;
/// The work units charged for each step and input value while a component's LTS is built, including the later pairing
/// of writers and readers.
constexpr Work WorkPerComponentLtsStep = 800;
/// The work units charged, in each step, for each stored number of the state while a component's LTS is built.
constexpr Work WorkPerComponentLtsStateValue = 40;
/// The work units charged for each message label of a component's LTS, including its later pairing with the labels of
/// other components.
constexpr Work WorkPerComponentLtsLabel = 3000;
/// The work units charged for printing each scalar of a sent message, after the first, into a label of a component's
/// LTS.
constexpr Work WorkPerMessageLabelScalar = 300;
/// The work units charged for evaluating each subterm of a step while a component's LTS is built.
constexpr Work WorkPerComponentLtsTerm = 5;
/// Lowering::pollBudget() consults the budget once in this many calls.
constexpr Work LoweringCallsPerBudgetPoll = 1024;
/// The work units charged for each call of Lowering::pollBudget().
constexpr Work WorkPerLoweringPollCall = 200;
/// When a step is split into a call to the provider of shared variables, a computed integer term is passed as one
/// argument or result if it has at most this many values. Otherwise its operands are passed.
constexpr int64_t MaxValuesOfPassedSharedTerm = 256;
/// The work units charged for each subterm of each copy of a step that is split at its shared variables.
constexpr Work WorkPerSplitSharedStepTerm = 300;
/// A small system that shares or sends lists is decomposed only if its parts can be lowered to LTSs within this many
/// transitions.
constexpr uint64_t MaxListPartTransitions = uint64_t(1) << 14;
/// A proof for every N declines an FSP process with more locations than this.
constexpr size_t MaxParametricProcessLocations = 5000;
/// The work units charged for each lookup of a location while an FSP process is lowered with a symbolic N.
constexpr Work WorkPerParametricLocationLookup = 5000;
/// With a symbolic N, at most this many combinations of index values are sampled to show that an action is in a
/// process's alphabet.
constexpr size_t MaxParametricAlphabetSamples = 81;
/// The warning about a label that matches no action is skipped if the written labels or the alphabet number more than
/// this.
constexpr size_t MaxLabelsForUnusedClauseCheck = 20000;
/// When lowering alternates between the separate parts and the whole of a system, the whole may have this many times as
/// many transitions as the parts.
constexpr uint64_t WholeSystemTransitionFactor = 16;
/// The test whether a system's parts are small may spend this many work units per allowed transition, since a part with
/// few transitions may still be slow to explore.
constexpr Work MaxWorkPerSmallPartTransition = 5000;
/// This many work units of unrolling binders count as one transition toward the limit on the parts of a network.
constexpr Work UnrollingWorkPerTransition = 1000;
/// The work units charged each time that the translation of a component polls its budget.
constexpr Work WorkPerTranslationPoll = 1000;
/// The work units charged for each new term that the translation of a component creates.
constexpr Work WorkPerTranslatedTerm = 4000;
/// The translation of a component reports its current source line after this much work.
constexpr Work TranslationWorkPerProgressLine = 10 * WorkPerMillisecond;
/// The work units charged for each thread or transition that the stuck-thread analysis of a symmetry quotient examines.
constexpr Work WorkPerStuckThreadFlagCheck = 5;
/// The work allowed for proving symmetries before a search for stuck threads, per bit (factor of two) of state
/// reduction that they could achieve.
constexpr double StuckFreeSymmetryWorkPerBit = 150 * WorkPerMillisecond;
/// The number of list elements that states have space for in the random walks that guess list lengths before a
/// symmetric search for stuck threads.
constexpr unsigned StuckFreeWalkListCapacity = 32;
/// The work units charged for each edge that the interval analysis beyond a `bound` visits.
constexpr Work WorkPerBeyondBoundEdge = 3000;
/// The work units charged for each variable at each edge that the interval analysis beyond a `bound` visits.
constexpr Work WorkPerBeyondBoundVariable = 100;
/// The interval analysis beyond a `bound` unrolls a quantifier up to this many instances, which keeps the cost of a
/// list independent of a large capacity.
constexpr uint64_t MaxBeyondBoundBinderInstances = 1024;
/// The inference of counter ranges stops once the candidate variables times the transitions of the program exceed this
/// number.
constexpr size_t MaxCounterInferenceTransitions = 100'000;
/// A guessed range is replaced by the list of sampled values if the range is more than this many times as large as that
/// list.
constexpr size_t MinSparseRangeRatio = 4;
/// A guessed range is replaced by the list of sampled values only if checking all elements against that list takes at
/// most this many comparisons.
constexpr size_t MaxSparseRangeComparisons = 256;
/// A loop within a step becomes a series of Loop terms over its main path only if a path deviates from that in at most
/// this many iterations.
constexpr unsigned MaxLoopMainPathDeviations = 3;
/// The symbolic execution of a step keeps at most this many causes of failure on a path, since paths are copied at each
/// branch.
constexpr size_t MaxFailureCausesPerPath = 200;
/// An array of at most this many elements that a step stores whole is rebuilt and range-checked element by element. A
/// longer one is checked by a binder.
constexpr uint64_t MaxElementwiseStoredArray = 64;
/// The symbolic execution of a step polls its budget after creating this many terms.
constexpr size_t StepTermsPerBudgetPoll = 2000;
/// The symbolic execution of a step also polls its budget after this many statements.
constexpr size_t StepStatementsPerBudgetPoll = 256;
/// A loop within a step becomes a Loop term only if it has at most this many iterations.
constexpr int64_t MaxLoopTermIterations = 1 << 20;
/// A loop within a step that contains binders, or that depends on the state and is nested in a loop over a container,
/// is unrolled up to this many iterations.
constexpr int64_t MaxUnrolledComplexIterations = 4;
/// A simple loop within a step whose number of iterations depends on the state is unrolled up to this many iterations.
constexpr int64_t MaxUnrolledStateDependentIterations = 32;
/// A loop within a step whose paths deviate from its main path becomes at most this many Loop terms. Otherwise another
/// form is tried.
constexpr unsigned MaxMainPathLoopTerms = 64;
/// The analysis of a loop's iteration bound splits cases on at most this many conditions within one sum.
constexpr unsigned MaxLoopBoundCaseSplits = 8;
/// A loop without a known bound is unrolled further on a failed path only while the step has at most this many
/// statements.
constexpr unsigned MaxStatementsUnrolledAfterFailure = 2000;
/// The branching loops within a step are unrolled only while they have at most this many paths together.
constexpr size_t MaxUnrolledLoopPaths = 1024;

//===----------------------------------------------------------------------===//
// Check/Runs
//===----------------------------------------------------------------------===//

/// `tenon animate` shows the states of a composite's parts only if composing them again takes at most this many states.
/// More would take long.
constexpr uint64_t MaxStatesToNameAnimatedParts = 100000;
/// `tenon animate` decides whether a step is enabled by trying all its input values if there are at most this many
/// combinations.
constexpr uint64_t MaxInputsTriedInAnimation = 64;
/// To explain a run, all transitions with nondeterministic choices are expanded if that gives at most this many copies.
/// Otherwise only the choices of the run are.
constexpr double MaxChoiceCopiesForRun = 8192;
/// Replaces MaxChoiceCopiesForRun in a system with long lists, since the copies for their empty slots explain nothing.
constexpr double MaxChoiceCopiesWithLongLists = 64;
/// The work units that ConcreteStates charges for evaluating one guard or assignment with exact arithmetic.
constexpr Work WorkPerConcreteEvaluation = 1000;
/// The work units that ConcreteStates charges for each variable and component when it looks up a state.
constexpr Work WorkPerConcreteStateVariable = 600;
/// The work units that ConcreteStates charges for assigning a number of more than 1,024 bits. Such numbers tend to keep
/// growing.
constexpr Work WorkPerHugeNumber = 200 * WorkPerMillisecond;
/// The omitted steps of a long run are expanded on demand in chunks of this many steps.
constexpr size_t OmittedStepsPerChunk = 500;
/// To show which array elements a step reads, a quantifier is expanded if it has at most this many instances.
constexpr uint64_t MaxInstancesToShowReads = 256;
/// At least this many steps at each end of a long run are recorded in full. SARIF shows 500 steps, and the text report
/// shows 100 rows of several steps each.
constexpr size_t RecordedStepsAtEachEnd = 1000;
/// A trace of more than this many steps is not reordered to reduce context switches, since the time for that is
/// quadratic.
constexpr size_t MaxStepsToReorder = 1000;
/// A deadlock report names the local process in which a process is stuck only if the process has at most this many
/// states, since it is expanded again for that.
constexpr size_t MaxProcessStatesToName = 100'000;
/// A StateSpace tries all input values of a step if there are at most this many combinations, and otherwise samples. It
/// packs its states only if there are at most the square of this many initial states.
constexpr uint64_t MaxInputsTriedInStateSpace = 32;
/// The cost of one edge between packed states with data, in StateSpace's unit of work, which is one edge of a system of
/// processes.
constexpr uint64_t WorkPerPackedSpaceEdge = 4;
/// The length limit, in steps, of each random run with which findBadRun() looks for a violation or a deadlock.
constexpr unsigned MaxStepsOfRandomBadRun = 500;
/// The closure of a set of StateSpace states under silent steps stops growing at this many states.
constexpr size_t MaxSilentClosureStates = 1000;
/// While the HTML page's table of states is built, the budget is checked once in this many states.
constexpr uint64_t SteppingStatesPerBudgetCheck = 128;
/// While a run is replayed, the cache of steps is cleared once it has more than this many tuples of locations.
constexpr size_t MaxCachedLocationsInReplay = 1000;
/// The samples of a further input are combined with all combinations so far only while there are at most this many
/// combinations.
constexpr size_t MaxFullyCombinedSamples = 32;
/// The work units allowed for finding a run that has a given sequence of visible labels.
constexpr Work MaxWorkToFindRunOfTrace = 3000 * WorkPerMillisecond;
/// The work units charged for each transition of a network, in the search for a run with a given sequence of labels.
constexpr Work WorkPerTraceSearchMove = 500;
/// The further work units charged per component for each transition of a network, in the search for a run with a given
/// sequence of labels.
constexpr Work WorkPerTraceSearchComponent = 50;
/// The search for a run with a given sequence of labels tries all input values of a step if there are at most this many
/// combinations, and otherwise samples.
constexpr uint64_t MaxInputsTriedInTraceSearch = 65536;

//===----------------------------------------------------------------------===//
// Check/Certify
//===----------------------------------------------------------------------===//

/// The certifier of weakly fair runs gives up beyond this many pairs of an LTS state and a tableau state, which take 4
/// bytes each.
constexpr uint64_t MaxFairRunCertifierPairs = uint64_t(1) << 28;
/// The certifier's graphs of runs may have this many steps, on average, for each node that they may have.
constexpr size_t MaxCertifierStepsPerNode = 20;

//===----------------------------------------------------------------------===//
// Check/Reference
//===----------------------------------------------------------------------===//

/// When the reference interpreter runs code with all variables unknown, it treats an index over a range or set of more
/// than about this many values as one unknown value.
constexpr int64_t MaxValuesInValuelessRun = 64;
/// The reference interpreter tries all execution orders of the partners of a synchronized step only if at most this
/// many of them use shared variables.
constexpr size_t MaxPermutedPartners = 7;
/// The reference interpreter gives up on a system if more than this many combinations of processes can synchronize on
/// one action.
constexpr size_t MaxPortCombinations = 65536;
/// The reference interpreter gives up on a definition that expands to more than this many states, labels or instances.
constexpr size_t MaxInterpretedDefinitionSize = 4'000'000;
/// The reference interpreter gives up on definitions that are nested more than this many levels deep.
constexpr size_t MaxInterpretedNesting = 2048;
/// While the reference interpreter expands definitions, it checks the budget once in this many calls of
/// Definitions::canContinue().
constexpr size_t InterpreterBudgetPollInterval = 4096;
/// The maximum number of nondeterministic paths that the reference interpreter follows through one step, one restart,
/// or the choice of the initial state.
constexpr size_t MaxInterpretedStepPaths = size_t(1) << 18;
/// Replaying a run in the reference interpreter gives up if more than this many states match the run at one point.
constexpr size_t MaxReplayCandidateStates = 4096;

//===----------------------------------------------------------------------===//
// Check/Goals (bench methods, work)
//===----------------------------------------------------------------------===//

/// A later goal's background turn stops once the process uses this fraction of the memory.
constexpr double BackgroundGoalMemoryShare = 0.5;
/// Later goals get background turns only once the goals in the foreground have used this much work.
constexpr Work WorkBeforeBackgroundTurns = 250 * WorkPerMillisecond;
/// The goals in the foreground get this many work units for each unit that later goals get in the background.
constexpr Work ForegroundToBackgroundRatio = 5;
/// The factor by which a later goal's background turn grows after it has run out of work.
constexpr Work BackgroundTurnGrowth = 4;
/// After this much work, the checker tells its listener which goals are still undecided whenever new answers have
/// arrived.
constexpr Work WorkBeforeInterimReport = 500 * WorkPerMillisecond;
/// The work allowed for a later goal's first background turn, while an earlier goal takes long.
constexpr Work FirstBackgroundTurnWork = 10 * WorkPerMillisecond;
/// The search for a component's finitely occurring actions skips a component with more transitions than this in
/// isolation.
constexpr uint64_t MaxFiniteActionTransitions = 2'000'000;
/// The search for a component's finitely occurring actions skips it if expanding its choices takes more copies than
/// this, or 16 times as many instances.
constexpr uint64_t MaxFiniteActionStepCopies = 1 << 14;
/// A controller is certified by LTL model checking only up to this many fluents, assumptions and liveness goals in
/// total, and otherwise by a search for cycles.
constexpr size_t MaxControllerLtlConditions = 12;
/// A controller is certified by LTL model checking only if its game has at most this many states, and otherwise by a
/// search for cycles.
constexpr size_t MaxControllerLtlStates = 200'000;
/// Reports on controllers compute names for the states of a plant's component only if it has at most this many states.
constexpr uint32_t MaxNamedPlantStates = 10'000;
/// The search for --coverage tests whether all code has run each time it has expanded this many states.
constexpr size_t StatesBetweenCoverageChecks = 1024;
/// The work units charged for one step of the reference interpreter in the search for --coverage.
constexpr Work WorkPerCoverageStep = 20'000;
/// A formula is checked on the whole state graph up to this many states, and otherwise on the fly. Building so many
/// states costs about as much as the reduction passes.
constexpr uint64_t MaxStatesBeforeOnTheFlyLtl = uint64_t(1) << 11;
/// The test whether a formula ignores the steps that it does not name gives up on a conjunct with more state predicates
/// than this, since it enumerates their valuations.
constexpr size_t MaxPredicatesInStutterTest = 6;
/// The work units counted for one transition in the search for the fluent valuations that a network reaches.
constexpr Work WorkPerValuationTransition = 150;
/// After a search has run out of memory, the primary engine of another goal about the same states may store that number
/// of states divided by this.
constexpr uint64_t OutOfMemoryRetryDivisor = 8;
/// Drawing a sample of very many initial states may take the work of the search from that sample divided by this.
constexpr Work InitialSamplingWorkDivisor = 4;
/// A search from a sample of the initial states gets one initial state for each this much of its allowed work.
constexpr Work WorkPerSampledInitialState = 10 * WorkPerMillisecond;
/// The work of the first turn when enumerating very many initial states alternates with engines that need no
/// enumeration.
constexpr Work FirstInitialStatesTurnWork = 500 * WorkPerMillisecond;
/// The factor by which the turns grow when enumerating very many initial states alternates with engines that need no
/// enumeration.
constexpr Work InitialStatesTurnGrowth = 4;
/// A goal is first searched alone for up to this many states, before one search is shared with later goals.
constexpr uint64_t MaxStatesBeforeJointSearch = 20'000;
/// Several goals share one search only if the product of their monitors has at most this many transitions.
constexpr size_t MaxJointMonitorTransitions = 20'000;
/// The direct method spends at most this much work on building the components' LTSs, to show a counterexample of
/// programs with labels such as `put.1`.
constexpr Work MaxWorkForLabelledRun = 200 * WorkPerMillisecond;
/// The limit on StateSpace::maxWork when silent steps are followed to find out whether a compared system can do any
/// visible action.
constexpr uint64_t MaxWorkToFindVisibleAction = 5'000'000;
/// Exploring a large system along the traces of a small one gives up at this many pairs of states for each state of the
/// two, since composing is then cheaper.
constexpr uint64_t MaxGuidedPairsPerState = 16;
/// The work units charged for a pair of states or a transition when a large system is explored along the traces of a
/// small one.
constexpr Work WorkPerGuidedStep = 50;
/// The default progress test searches at most this many states, unless the safety search has explored the whole
/// product.
constexpr uint64_t MaxDefaultProgressStates = uint64_t(1) << 20;
/// If the file has no progress tests, the state graph for the default liveness checks of a system with data may have at
/// least this many states.
constexpr uint64_t MinDefaultGraphStateLimit = uint64_t(1) << 21;
/// If the file has no progress tests, the state graph for the default liveness checks may have this many states for
/// each state that the safety search has visited.
constexpr uint64_t DefaultGraphStatesFactor = 4;
/// When the default liveness graph is sized, the safety search counts as having visited at most one state for each this
/// many work units.
constexpr uint64_t MinWorkPerVisitedState = 50;
/// The assumed number of transitions per state when a liveness check chooses between the components' LTSs and one state
/// graph.
constexpr uint64_t AssumedTransitionsPerState = 4;
/// A liveness check uses the components' LTSs at once if they have at most this many transitions. Otherwise it first
/// tests whether the whole state graph is that small.
constexpr uint64_t MaxQuickComponentTransitions = uint64_t(1) << 14;
/// The first limit on a component's transitions when building the components' LTSs races against a search of the whole
/// system.
constexpr uint64_t FirstComponentSizeLimit = 100'000;
/// The factor by which the limits grow when building the components' LTSs races against a search of the whole system.
constexpr uint64_t ComponentSizeLimitGrowth = 4;
/// When building the components' LTSs races against a search of the whole system, the search may advance this many
/// times as far as the limit on a component's transitions.
constexpr uint64_t SearchToLoweringSpeedRatio = 8;
/// A random walk tries at most this many combinations of input values to satisfy the guard of a step.
constexpr uint64_t MaxWalkInputTries = 64;
/// A random walk that tests for deadlock assumes that a step is enabled if it has more combinations of input values
/// than this.
constexpr uint64_t MaxWalkDeadlockInputs = uint64_t(1) << 16;
/// The cap on the difference of two values of a variable, in the distance between states of a random walk of programs.
constexpr uint32_t MaxWalkValueDistance = 16;
/// The work of one turn of the biased random walks of programs, which alternate with steered walks.
constexpr Work BiasedWalkTurnWork = 20 * WorkPerMillisecond;
/// The steered random walks of programs get at most this many times as much work as the biased walks. The ratio starts
/// at 0, and grows by 1 with each turn.
constexpr Work MaxSteeredToBiasedRatio = 7;
/// The work units charged for each state in a subset, when the specification of `refines` is determinized.
constexpr Work WorkPerSpecSubsetMember = 20;
/// An engine's worker process reports to its parent each time it has counted this much work.
constexpr Work WorkBetweenWorkerReports = 2 * WorkPerMillisecond;
/// An engine's worker process runs for at most this many milliseconds before its parent pauses it and charges its work.
constexpr int EngineWorkerPollMilliseconds = 10;
/// This much of the processor time of an engine's worker process, in work units, is not charged, to allow for its
/// startup.
constexpr Work UnchargedWorkerStartupWork = 50 * WorkPerMillisecond;
/// The fraction of the memory that the worker process of a secondary engine may use.
constexpr double SecondaryWorkerMemoryShare = 0.6;
/// A lower bound on the work units that the direct search needs for one state, which the scheduler uses to estimate its
/// total work.
constexpr double MinDirectSearchWorkPerState = 100;
/// While the primary engine runs, the secondary engines stop once the process uses this fraction of the memory.
constexpr double SecondaryEnginesMemoryShare = 0.5;
/// The factor by which the work limit grows between the scheduler's attempts to lower the components to LTSs.
constexpr unsigned NetworkLoweringWorkGrowth = 4;
/// After the primary engine has reached the user's state limit, at most this many of its work units per allowed state
/// count toward the secondary engines' allowance.
constexpr double MaxPrimaryWorkPerState = 20'000;
/// After a reduced search has found a progress violation, an unreduced search of up to this many states computes the
/// complete terminal set. It must exceed MaxCertifiedConfigurations.
constexpr uint64_t MaxStatesToExpandTerminalSet = uint64_t(1) << 16;
/// A liveness search is assumed to need this many times the memory of a safety search, since it also keeps a number for
/// each state, and stacks that may hold most states.
constexpr size_t LivenessToSafetyMemoryRatio = 3;
/// To certify that a thread is unblocked beyond a bound, the reference interpreter may visit this many states, or as
/// many as its graph has if that is more.
constexpr size_t MinStatesBeyondBoundInSource = 1000;
/// The assumed work units for building one transition of the state graph for `stuckfree`. The allowance of the
/// competing proof by saturation is derived from it.
constexpr double WorkPerStuckGraphTransition = 200;
/// A proof of `stuckfree` by saturation gets at least this fraction of the work that the state graph has taken so far.
constexpr double MinStuckSaturationShare = 0.3;
/// A proof of `stuckfree` by saturation may use this many work units for each reachable state that it has found, up to
/// Schedule::maxWorkRatio times the work of the state graph.
constexpr double StuckSaturationWorkPerState = 10;
/// Random walks give up after this much work, unless they run as a secondary engine.
constexpr Work MaxWorkOfWalksAlone = 3000 * WorkPerMillisecond;
/// As a secondary engine, random walks of programs are charged this many times the work of compiling the system's steps
/// once.
constexpr Work WalkCompileCostFactor = 4;
/// This much of the work of compiling the steps for random walks is not charged in advance.
constexpr Work UnchargedWalkCompileWork = 50 * WorkPerMillisecond;

//===----------------------------------------------------------------------===//
// Check/Review
//===----------------------------------------------------------------------===//

/// The maximum number of subterm evaluations that the review spends to find out whether one condition is constant.
constexpr uint64_t MaxSubtermsForTrivialCondition = 20'000;
/// The work that each search for the vacuity of a formula gets, in addition to twice the work of the goal's own search.
constexpr Work BaseWorkForVacuitySearch = 1000 * WorkPerMillisecond;
/// The number of states that the review explores first to see whether any run uses a channel that lacks a partner.
constexpr uint64_t StatesForUnusedChannel = 4096;
/// The review searches for an action in the LTSs of a system's components only if each has at most this many
/// transitions, and otherwise in their programs.
constexpr uint64_t MaxTransitionsForReviewLts = 10'000;
/// The number of states that the review's explicit search may visit to find an action that a property observes. After a
/// larger direct search of a network, it may visit as many as that one.
constexpr uint64_t StatesForVacuitySearch = 10'000;
/// The number of state sets that the review's symbolic search may build to find an action that a property observes,
/// unless the goal has `expect vacuous`.
constexpr uint64_t SetsForVacuitySearch = 100;
/// The work that the review may spend to find an action that a property observes, after contracts have proved the goal.
constexpr Work VacuityWorkAfterContracts = 200 * WorkPerMillisecond;
/// The seconds that the search for a deadlock behind a property gets in a pure FSP system, in addition to a multiple of
/// the goal's own time.
constexpr double HiddenDeadlockBaseSeconds = 2;
/// In a pure FSP system, the search for a deadlock behind a property gets this many times the seconds of the goal's own
/// search, plus HiddenDeadlockBaseSeconds.
constexpr double HiddenDeadlockTimeFactor = 10;
/// When the review looks for labels with another prefix, it removes only parts among a label's first this many, since
/// the work is cubic in their number.
constexpr size_t MaxLabelPartsForSimilarity = 12;
/// The review looks for misspelt or wrongly prefixed actions only in systems with at most this many labels.
constexpr size_t MaxLabelsForSimilarity = 50'000;
/// The review tests whether a formula is a tautology only if it has at most this many distinct actions and fluents.
constexpr size_t MaxTautologyAtoms = 5;
/// The search for faults that an action priority hides may always visit this many states.
constexpr uint64_t MinStatesForMaskedFaults = 20'000;
/// The search for faults that an action priority hides may visit the states of the goal's own search divided by this
/// number, or MinStatesForMaskedFaults if that is more.
constexpr uint64_t MaskedFaultStateDivisor = 8;
/// The least work that an explicit search is assumed to spend on one state. It converts a goal's work to a number of
/// states, which limits the search for faults that a priority hides.
constexpr Work MinWorkPerExplicitState = 50;
/// The work that the search for ERROR gets after a goal has already failed, in addition to twice the work of that goal.
constexpr Work BaseWorkForImplicitErrorCheck = 1000 * WorkPerMillisecond;

//===----------------------------------------------------------------------===//
// Engines/Saturation (bench methods, work)
//===----------------------------------------------------------------------===//

/// The initial number of entries in the unique table and the caches of saturation's decision diagrams. It must be a
/// power of two.
constexpr size_t InitialDiagramTableSize = 1024;
/// Saturation's search for a group of two-state components that share one token backtracks at most this many times for
/// each starting component.
constexpr size_t MaxTokenGroupBacktracks = 256;
/// When saturation looks for diagram variables to merge, it ignores a label that changes more than this many variables.
constexpr size_t MaxVariablesOfMergeLabel = 64;
/// Saturation tries to merge a diagram variable with at most this many other variables.
constexpr size_t MaxDiagramMergeCandidates = 6;
/// Saturation merges two diagram variables only if their product has at most this many states, or no more than the
/// larger variable.
constexpr size_t MaxMergedVariableStates = 256;
/// In saturation's variable ordering, the weight of variables that an event merely touches together, relative to 1 for
/// those that it changes together.
constexpr double VariableOrderReadWeight = 0.125;
/// Saturation's variable ordering ignores an event with more than this many variables when it weighs pairs of
/// variables.
constexpr size_t MaxEventSizeForPairWeights = 32;
/// The FORCE heuristic for variable orders stops after this many iterations without an improvement.
constexpr int MaxForceIterationsNoGain = 8;
/// The FORCE heuristic for variable orders runs at most this many iterations.
constexpr int MaxForceIterations = 200;
/// One pass of sifting moves a variable of saturation's order by at most this many levels.
constexpr uint32_t MaxSiftingDistance = 48;
/// Sifting makes at most this many passes over the variables of saturation's order.
constexpr int MaxSiftingPasses = 8;
/// Saturation declines programs if unrolling their loops and choices takes more than this many copies.
constexpr uint64_t MaxSaturationStepCopies = 1 << 17;
/// The work limit of saturation when it runs alone on programs with a variable that has no small range, where it might
/// never end.
constexpr Work MaxUnboundedSaturationWork = 1000 * WorkPerMillisecond;

//===----------------------------------------------------------------------===//
// Engines/Counting (bench methods, work)
//===----------------------------------------------------------------------===//

/// The counting engine looks for at most this many linearly independent counters in one LTS.
constexpr size_t MaxCountersPerLts = 32;
/// The work units that the counting engine charges for starting a solver, which the solver does not count itself.
constexpr Work WorkPerCountingSolverStart = 10 * WorkPerMillisecond;
/// The work units that the counting engine charges for passing one state class, counter range or transition to the
/// solver.
constexpr Work WorkPerQuotientNetElement = 4'000;
/// The work units that the counting engine charges for each state class when it reads a solution from the solver.
constexpr Work WorkPerStateClassInSolution = 3'000;
/// The work limit of the counting engine when it runs alone, and the upper bound of its limit beside other engines.
constexpr Work MaxCountingWork = 25'000 * WorkPerMillisecond;
/// The fixed part of the counting engine's work limit while other engines run beside it.
constexpr Work BaseCountingWorkInSchedule = 300 * WorkPerMillisecond;
/// The work that each component of the network adds to the counting engine's limit while other engines run beside it.
constexpr Work CountingWorkPerComponent = 5 * WorkPerMillisecond;
/// The fixed part of the solver's effort limit in its first attempt at the state equations. Later attempts get more.
constexpr uint64_t FirstCountingSolverEffort = 50'000;
/// The solver effort that each state class, counter range and transition adds to the first attempt at the state
/// equations.
constexpr uint64_t EffortPerQuotientNetElement = 20;

//===----------------------------------------------------------------------===//
// Engines/Provers (bench engines, work)
//===----------------------------------------------------------------------===//

/// The solver's effort limit for one query of the symbolic backward search.
constexpr uint64_t BackwardSearchSolverEffort = 2'000'000;
/// The symbolic backward search gives up if eliminating the inputs of a step takes more than this many solver models.
constexpr unsigned MaxBackwardProjectionModels = 16;
/// When consecutive steps are merged for Spacer and the backward search, a control state is bypassed only if it has at
/// most this many outgoing edges.
constexpr size_t MaxEdgesOfBypassedNode = 8;
/// The solver-based engines replace an array by one variable per element only if it has at most this many elements.
constexpr uint64_t MaxScalarizedArrayLength = 256;
/// The solver-based engines replace short arrays by one variable per element only if these arrays have at most this
/// many elements in total.
constexpr uint64_t MaxScalarizedArrayElements = 1024;
/// The analysis of linear congruences is skipped if the number of control states times the square of the number of
/// variables exceeds this.
constexpr size_t MaxCongruenceMatrixEntries = 4'000'000;
/// The analysis of linear congruences is skipped if it would track more than this many variables.
constexpr size_t MaxCongruenceVariables = 64;
/// The analysis of linear congruences drops all facts about a control state once they have changed more than this many
/// times.
constexpr unsigned MaxCongruenceUpdatesPerNode = 80;
/// The inputs of a step are eliminated from its guard by enumeration if they have at most this many combinations of
/// values, and otherwise by the solver.
constexpr uint64_t MaxEnumeratedGuardInputs = 64;
/// The time limit, in seconds, for eliminating the inputs from one guard with the solver.
constexpr double MaxGuardEliminationSeconds = 5;
/// The explicit search of programs uses reductions and several threads only if no step has more than this many input
/// values.
constexpr uint64_t MaxInputsForReducedSearch = 256;
/// The explicit search of programs first reserves this many elements for each list in a state, and restarts if a list
/// needs more.
constexpr unsigned InitialSearchListCapacity = 32;
/// A system with loops to unroll counts as having large loops if compiling its steps takes more than this much work.
/// The explicit search then avoids compiling them repeatedly.
constexpr Work MinCompileWorkOfLargeLoops = 100 * WorkPerMillisecond;
/// One slice of the explicit search of programs explores at most about this many transitions.
constexpr uint64_t MaxTransitionsPerSearchSlice = 1'000'000;
/// A small explicit search describes its states as an invariant if each state has at most this many scalars, or if
/// MaxScalarsInStateInvariant allows it.
constexpr uint64_t MaxScalarsPerInvariantState = 512;
/// A small explicit search describes even very wide states as an invariant if they have at most this many scalars in
/// total.
constexpr uint64_t MaxScalarsInStateInvariant = 50'000;
/// The least number of transitions in one slice of the explicit search that alternates with planning the reductions.
constexpr uint64_t MinTransitionsPerPlanSlice = 1000;
/// The estimated work units that one loop iteration adds to a symmetry proof.
constexpr double SymmetryWorkPerLoopIteration = 150'000;
/// The upper bound on the estimated work of a symmetry proof for a system with loops.
constexpr double MaxSymmetryWorkEstimate = 5000 * WorkPerMillisecond;
/// The estimate of a symmetry proof's work assumes that no list has more than this many elements.
constexpr unsigned ListLengthInSymmetryEstimate = 12;
/// After the explicit search has hit its state limit, planning the reductions may take this many work units for each
/// state that symmetry could fit within the limit.
constexpr double PlanningWorkPerLimitState = 10'000;
/// After the explicit search has hit its state limit, planning the reductions may take at most this much work in total.
constexpr double MaxPlanningWorkAfterLimit = 1000 * WorkPerMillisecond;
/// A symmetry proof that is estimated to take more than this much work starts only after a search without symmetry has
/// had its share.
constexpr Work MaxUndelayedSymmetryWork = 300 * WorkPerMillisecond;
/// The estimated work units that each scalar of a state, including unused list slots, adds to a symmetry proof.
constexpr Work SymmetryWorkPerStateSlot = 2000;
/// Planning the reductions gets as much work as the search beside it if symmetry could divide the number of states by 2
/// to this power. The ratio grows with the square of that exponent.
constexpr double SymmetryBitsForEqualShare = 6;
/// The least ratio of the work for planning the reductions to the work of the explicit search beside it.
constexpr double MinPlanningToSearchRatio = 0.2;
/// The greatest ratio of the work for planning the reductions to the work of the explicit search beside it.
constexpr double MaxPlanningToSearchRatio = 8;
/// After a reduced search of programs has found a violation, the unreduced search for a shortest counterexample may
/// store this many more states than the reduced one. It gets a sixteenth of that if symmetry has merged more states
/// than this.
constexpr uint64_t MaxExtraStatesForShortestRun = uint64_t(1) << 20;
/// The unreduced search of programs for a shortest counterexample may explore this many transitions for each state that
/// it may store.
constexpr uint64_t ShortestRunStepsPerState = 16;
/// Polynomial equations are fitted to sampled states with at most this many monomials.
constexpr size_t MaxFittedMonomials = 80;
/// An equation that was fitted modulo a prime is multiplied by factors up to this one, in search of small integer
/// coefficients.
constexpr int64_t MaxFittedEquationScale = 60;
/// The greatest magnitude of a coefficient in an equation that is fitted to sampled states.
constexpr int64_t MaxFittedCoefficient = 1 << 16;
/// Fitting equations stops unless the sampled states outnumber the independent monomials by more than this, since an
/// equation could otherwise fit by chance.
constexpr size_t MinSurplusSamplesForFit = 4;
/// The highest degree of a polynomial equation that is fitted to sampled states.
constexpr size_t MaxFittedDegree = 6;
/// The solver's effort limit for one query about guessed invariants.
constexpr uint64_t GuessedInvariantSolverEffort = 100'000;
/// Invariants are guessed only for a system with at most this many control states.
constexpr size_t MaxControlStatesForGuessing = 500;
/// Guessed invariants relate at most this many integer variables at each control state. The number of guesses is
/// quadratic in this limit.
constexpr size_t MaxVariablesInGuesses = 10;
/// Guessed invariants use at most this many of the program's constants as factors and as bounds of array segments.
constexpr size_t MaxConstantsInGuesses = 6;
/// At each control state, at most this many conditions are paired into guessed disjunctions, and at most as many
/// properties of array elements are tried.
constexpr size_t MaxConditionsInGuesses = 40;
/// Guessed invariants are tested on at most this many sampled states of a control state before the solver sees them.
constexpr size_t MaxSamplesToFilterGuesses = 48;
/// The interval analysis tracks relations between variables (octagons) only if there are at most this many variables
/// and inputs.
constexpr size_t MaxOctagonVariables = 24;
/// The interval analysis is skipped if the matrices of all control states together would have more than this many
/// entries.
constexpr size_t MaxOctagonMatrixEntries = 40'000'000;
/// The interval analysis joins exactly this many times at a loop head before it starts to widen.
constexpr unsigned OctagonJoinsBeforeWidening = 3;
/// Without a solver, a monitor's constraints are checked for gaps and overlaps by enumeration, but only if their
/// variables have at most this many combinations of values.
constexpr uint64_t MaxEnumeratedMonitorValues = 1 << 16;
/// An octagon bounds a linear sum by trying all pairings of its summands only if there are at most this many.
constexpr size_t MaxOctagonPairedSummands = 4;
/// The solver's effort limit for one query while an invariant of programs is certified.
constexpr uint64_t InvariantCertifierEffort = 20'000'000;
/// The solver's effort limit for one query about the least values of a counterexample of programs.
constexpr uint64_t CounterexampleValuesEffort = 50'000'000;
/// The schedule considers the solver-based engines suitable only if some variable, or the inputs of some step, have
/// more than this many values.
constexpr uint64_t MaxValuesOfNarrowVariable = 256;
/// A system counts as hard for solvers if unrolling its loops and quantifiers gives more than this many copies and
/// instances.
constexpr double MaxEasySolverExpansion = 4096;
/// The explicit search also tries a system with unbounded integers if it has more than about this many control states,
/// since the solver is then slow.
constexpr size_t MaxEasySolverControlStates = 1000;
/// The work units charged in advance for each state when the states of an explicit search are turned into an invariant
/// and certified.
constexpr Work WorkPerInvariantState = 5000;
/// If the solver cannot be used, the explicit search of a system with unbounded integers gives up after about this many
/// states.
constexpr size_t MaxStatesWithoutSolver = 1'000'000;
/// The sample states for guessing invariants come from at most this many random runs.
constexpr unsigned MaxGuessSamplingRuns = 200;
/// Sampling states for guessing invariants starts no further random run after this many attempted steps.
constexpr unsigned MaxGuessSamplingSteps = 6000;
/// A random run for guessing invariants ends if this many tries with fresh inputs enable no step. The second half of
/// the tries uses values near the guard's constants.
constexpr unsigned GuessSamplingTriesPerStep = 12;
/// The greatest number of steps in a random run for guessing invariants.
constexpr size_t MaxGuessSamplingRunLength = 80;
/// At most this many sample states are kept for each control state when guessing invariants.
constexpr size_t MaxGuessSamplesPerNode = 160;
/// One random run contributes at most this many sample states to each control state when guessing invariants.
constexpr size_t MaxGuessSamplesPerRun = 12;
/// A random run for guessing invariants ends once a number has more than this many bits.
constexpr size_t MaxGuessSampleBits = 128;
/// The work that a quick symbolic check may spend on unrolling loops and quantifiers for the solver.
constexpr Work MaxQuickCheckExpansionWork = 100 * WorkPerMillisecond;
/// The work that a quick symbolic check may spend on building the graph of control states.
constexpr Work MaxQuickCheckGraphWork = 200 * WorkPerMillisecond;
/// The solver-based engines build the graph of control states in advance only up to this many nodes. Beyond that, only
/// the symbolic forward search runs.
constexpr size_t MaxSolverControlStates = 100'000;
/// The work units charged for starting a solver-based engine for programs.
constexpr Work WorkPerSolverEngineStart = 10 * WorkPerMillisecond;
/// The solver's effort limit for one query on whether the invariants of the interval analysis exclude a violation.
constexpr uint64_t IntervalProofSolverEffort = 1'000'000;
/// Without a worker process, an attempt by Spacer is cut off after half a second plus this many times the time that its
/// work allowance should take.
constexpr double SpacerTimeToleranceFactor = 10;
/// The certifier that revisits all states of programs clears its cache of steps once it holds this many control states.
constexpr size_t MaxStateCertifierStepCache = 50'000;
/// The certifier that revisits all states of programs charges the budget after about this many moves.
constexpr uint64_t StateCertifierMovesPerPoll = 1000;
/// The work units charged for each move or state in the certifier that revisits all states of programs.
constexpr Work WorkPerStateCertifierMove = 4000;
/// The work units charged for each step that is added to the solver-based engines' graph of control states.
constexpr Work WorkPerStepGraphStep = 6000;
/// The work units charged for each assignment of a step in the solver-based engines' graph of control states.
constexpr Work WorkPerStepGraphUpdate = 500;
/// The work units charged for each term that is created for the solver-based engines' graph of control states.
constexpr Work WorkPerStepGraphTerm = 1000;
/// The solver's effort limit for an ordinary query of the symbolic forward search, such as whether a path is feasible.
constexpr uint64_t SymbolicSearchSolverEffort = 1'000'000;
/// The solver's effort limit for a query of the symbolic forward search on which the verdict depends.
constexpr uint64_t SymbolicVerdictSolverEffort = 50'000'000;
/// When the symbolic forward search tests whether a set of states is new, it also uses the concrete states seen at that
/// control state only if there are at most this many.
constexpr size_t MaxConcreteSubsumingStates = 64;
/// The fixed work units charged for each step from a set of states in the symbolic forward search.
constexpr Work WorkPerSymbolicSearchStep = 5000;
/// The work units that each variable adds to a step of the symbolic forward search.
constexpr Work WorkPerSymbolicStepVariable = 500;
/// The symbolic forward search eliminates a symbol by the Fourier-Motzkin method only if it has at most this many pairs
/// of a lower and an upper bound.
constexpr size_t MaxFourierMotzkinPairs = 16;
/// The symbolic forward search keeps the symbols of a set of states if eliminating them takes more than this many
/// solver models.
constexpr unsigned MaxForwardProjectionModels = 16;
/// The symbolic forward search asks the solver to eliminate the auxiliary symbols of a set of states only if there are
/// at most this many.
constexpr size_t MaxForwardProjectedSymbols = 16;
/// While it evaluates terms, the interval analysis polls its budget once per this many visited subterms.
constexpr uint64_t OctagonTermVisitsPerPoll = 512;

//===----------------------------------------------------------------------===//
// Engines/AssumeGuarantee (bench assumptions, papers)
//===----------------------------------------------------------------------===//

/// The work allowed for replacing a learned assumption by a smaller automaton of the thread's own traces.
constexpr Work MaxAssumptionShrinkingWork = 200 * WorkPerMillisecond;
/// The number of states that are searched for a violation before an assume-guarantee rule is applied to a system with
/// threads or guessed ranges.
constexpr size_t MaxStatesBeforeAutomataProof = size_t(1) << 17;
/// The work allowed for an assume-guarantee proof from the automata of the parts, if the rule has another method to
/// fall back on.
constexpr Work MaxSmallAutomataProofWork = 3000 * WorkPerMillisecond;
/// Once a circular rule has a proof from chained projections, it searches no premise with more than this many times the
/// states of that proof's largest premise. Set with long pipelines.
constexpr uint64_t MaxPremiseFactorOverKnownProof = 64;
/// The extra product states that the search of a circular rule's premise may visit for each state of the side that it
/// checks. Set with rings of twenty sides.
constexpr uint64_t PremiseStatesPerSideState = 8;
/// The first state limit when a circular rule's premise is searched alternately with few and with all assumptions. Set
/// with rings of twenty sides.
constexpr uint64_t FirstCircularPremiseStates = 1024;
/// The factor by which the state limit for a circular rule's premise grows after each attempt. Set with rings of twenty
/// sides.
constexpr uint64_t CircularPremiseStatesGrowth = 4;
/// The number of states of the whole system that are searched for a violation before a circular rule looks for
/// assumptions.
constexpr uint64_t MaxStatesBeforeCircularRule = uint64_t(1) << 17;
/// The number of symbolic sets of states allowed for checking one conjectured assumption about a component with data.
constexpr size_t MaxStateSetsPerConjecture = 50;
/// The work that each candidate decomposition of a system of threads gets in its first turn.
constexpr Work FirstDecompositionTurnWork = 400 * WorkPerMillisecond;
/// The factor by which the work for each candidate decomposition grows from one turn to the next.
constexpr Work DecompositionTurnGrowth = 4;
/// If the asymmetric rule's learner has asked this many membership queries since the last alphabet refinement, the next
/// one adds the needed labels with any index, rather than only with indices that are known to vary.
constexpr uint64_t MinQueriesToWidenAsymAlphabet = 1000;
/// The work units charged for a membership query of the tree automaton learner, in addition to one for each state of
/// the checked side.
constexpr Work WorkPerTreeMembershipQuery = 600;
/// The transition limit of the trial lowering that tests whether shared variables prevent a decomposition. It must
/// suffice for cutting the steps into their accesses, which is when the obstacle is found.
constexpr uint64_t MaxDecomposabilityTransitions = 100'000;
/// When the engine `parts` learns an assumption about the rest of a system, it composes components into the checked
/// side while the product of their state counts is at most this.
constexpr uint64_t MaxCheckedSideProductStates = 1 << 16;
/// The work of the circular rule in the first turn of the fallback rules of the engine `parts`. The other two rules get
/// half as much each.
constexpr Work FirstPartsFallbackWork = 32 * WorkPerMillisecond;
/// The factor by which the work for the fallback rules of the engine `parts` grows from one turn to the next.
constexpr Work PartsFallbackWorkGrowth = 4;
/// The number of partition refinement steps in the search for a quotient that serves as an assumption.
constexpr unsigned MaxQuotientRefinements = 32;
/// The pairs of states that the rule `asym-sat` searches for a violation before each conjecture, in addition to those
/// for the size of its sample. Set with a random system of three sides.
constexpr size_t ViolationPairsPerConjecture = 1000;
/// The further pairs of states that the rule `asym-sat` searches for a violation before each conjecture, for each node
/// of its sample. Set with a random system of three sides.
constexpr size_t ViolationPairsPerSampleNode = 16;
/// When the rule `simulation` alternates between lowering the parts and the whole system, the parts get this many work
/// units for each state that the whole may have.
constexpr Work PartsLoweringWorkPerState = 1000;
/// The work units that the tree automaton learner of the rule `simulation` gets for each state of the current state
/// limit.
constexpr Work TreeLearningWorkPerState = 100;
/// The first state limit when the rule `simulation` alternates between two methods, either of which may be far cheaper.
constexpr uint64_t FirstSimulationStateLimit = 1 << 18;
/// The factor by which the state limit grows each time that the alternating methods of the rule `simulation` have both
/// exceeded it.
constexpr uint64_t SimulationStateLimitGrowth = 8;
/// The greatest state limit for the alternating methods of the rule `simulation`.
constexpr uint64_t LastSimulationStateLimit = uint64_t(1) << 36;
/// The work units charged for a membership query of the symmetric rule.
constexpr Work WorkPerSymmetricRuleQuery = 400;
/// If the symmetric rule's learners have asked this many membership queries since the last alphabet refinement, the
/// next one adds the needed labels with any index, rather than only with indices that are known to vary.
constexpr uint64_t MinQueriesToWidenSymAlphabet = 1000;

//===----------------------------------------------------------------------===//
// Engines/Contracts (bench contracts)
//===----------------------------------------------------------------------===//

/// The work allowed for the vacuity check of a composition's contract that was proved from the contracts of its parts.
constexpr Work MaxNestedContractVacuityWork = 500 * WorkPerMillisecond;
/// Drafted contracts of at most this many lines fit on a screen, so no shorter ones are sought.
constexpr size_t MaxLinesOfShortDraft = 24;
/// The work allowed for each search for drafted contracts while no draft has been found.
constexpr Work MaxFirstDraftWork = 10'000 * WorkPerMillisecond;
/// The work allowed for each search for drafted contracts that could only shorten an existing draft.
constexpr Work MaxShorterDraftWork = 2'000 * WorkPerMillisecond;
/// The transitions that the subset construction may visit when it derives a part's guarantee from its behavior under
/// drafted protocols.
constexpr uint64_t MaxLinkProjectionTransitions = 1'000'000;
/// The least work allowed for one attempt to draft protocols for the links of a system.
constexpr Work MinProtocolAttemptWork = 1'500 * WorkPerMillisecond;
/// The work allowed for one attempt to draft protocols, for each instance in the system, since the final premise grows
/// with their number.
constexpr Work ProtocolAttemptWorkPerInstance = 50 * WorkPerMillisecond;
/// All attempts to draft protocols together get this many times the work limit of one attempt.
constexpr Work MaxFullProtocolAttempts = 3;
/// An attempt to draft protocols fails if the automaton of one protocol has more than about this many states.
constexpr size_t MaxDraftedProtocolStates = 20'000;
/// The work units charged for each transition of the automaton of a drafted protocol.
constexpr Work WorkPerProtocolTransition = 300;
/// The most states of a product of components or clauses that is built to draft a contract, or to rewrite one as a
/// plain goal.
constexpr uint64_t MaxDraftProductStates = 200'000;
/// The transitions that the subset construction may visit when it projects a definition or an assumption to a clause of
/// a drafted contract.
constexpr uint64_t MaxDraftProjectionTransitions = 5'000'000;
/// The work of the first turn for proving a composition's contract from the contracts of its parts. Composing the parts
/// then gets half as much.
constexpr Work FirstNestedContractTurnWork = 4'000 * WorkPerMillisecond;
/// The factor by which the work for proving a composition's contract grows from one turn to the next.
constexpr Work NestedContractTurnGrowth = 4;
/// The work allowed for each search that tests whether the counterexample of a contract's premise is a run of the real
/// system.
constexpr Work MaxPremiseReplayWork = 500 * WorkPerMillisecond;

//===----------------------------------------------------------------------===//
// Engines/Views
//===----------------------------------------------------------------------===//

/// The fixpoint of views for a fixed number of threads enumerates at most this many initial states, and as many input
/// values of one step.
constexpr uint64_t MaxViewFixpointValues = 4096;
/// The work units charged for each slot of a state when the fixpoint of views for a fixed number of threads tries a
/// step.
constexpr Work WorkPerViewFixpointSlot = 50;
/// The work units charged for each projection onto a few threads in the fixpoint of views for a fixed number of
/// threads.
constexpr Work WorkPerViewProjection = 300;

//===----------------------------------------------------------------------===//
// Engines/RelyGuarantee (bench contracts)
//===----------------------------------------------------------------------===//

/// The work units charged for each recursive call of a BDD operation that misses the operation cache.
constexpr Work WorkPerBddOperationStep = 40;
/// The initial number of slots in the unique table of BDD nodes, which must be a power of two.
constexpr size_t InitialBddUniqueTableSlots = 1 << 12;
/// The BDD operation cache has one entry for this many slots of the unique table. It must be a power of two.
constexpr size_t BddSlotsPerCacheEntry = 4;
/// The work units charged for each edge of the thread-modular abstraction on which contract inference samples literals.
constexpr Work WorkPerSampledViewEdge = 100;
/// The work units charged when contract inference evaluates one literal on one step.
constexpr Work WorkPerSampledLiteral = 100;
/// The work units charged when contract inference tests one clause of three literals against the sampled steps.
constexpr Work WorkPerCandidateClause = 20;
/// In rely-guarantee proofs, a scalar with at most this many bits always keeps them adjacent in the BDD variable order.
constexpr unsigned MaxContiguousBddBits = 4;
/// In rely-guarantee proofs, a number with more bits than this always has its bits interleaved with those of related
/// numbers, since a BDD cannot afford a node for each of its values.
constexpr unsigned MaxUninterleavedBddBits = 12;
/// When contract inference ranks clauses by length, each literal counts this many characters in addition to its text.
constexpr size_t InferredClauseLiteralCost = 10;
/// When contract inference ranks clauses by length, wrapping a literal in `old` counts this many characters.
constexpr size_t InferredClauseOldCost = 5;
/// The work units charged for setting up each premise when contract inference attempts a proof.
constexpr Work WorkPerInferencePremise = WorkPerMillisecond / 2;
/// The factor by which contract inference lengthens the list of assumed candidate clauses after a failed proof, before
/// its binary search.
constexpr size_t AssumedClausePrefixGrowth = 4;
/// A rely-guarantee proof first encodes an `int` without a range with this many bits plus a sign, and restarts with
/// more if it overflows.
constexpr unsigned InitialContractIntBits = 7;
/// Contract inference creates atoms for each single element of an array only if the array has at most this many
/// elements.
constexpr uint32_t MaxInferredAtomArraySize = 4;
/// Contract inference rejects a message protocol with more states than this.
constexpr uint32_t MaxInferredProtocolStates = 64;
/// The work units charged, besides its BDD operations, for each edge that the search of a rely-guarantee premise
/// follows.
constexpr Work WorkPerPremiseEdge = 500;
/// A rely-guarantee proof that falls back to the code of parts, in place of their contracts, gives that up after this
/// many control states.
constexpr size_t MaxComposedControlStates = 4096;
/// Once a rely-guarantee proof has spent this much work with the threads' local variables in its state, a brief search
/// of the whole system looks for a violation.
constexpr Work WorkBeforeContractBugSearch = 500 * WorkPerMillisecond;
/// The work units charged, besides the BDD operations, for encoding a term or an array element as a vector of BDDs.
constexpr Work WorkPerBddEncodedTerm = 200;
/// The work that contract inference may spend on computing one thread-modular abstraction.
constexpr Work MaxWorkPerInferenceViews = 500 * WorkPerMillisecond;
/// The work that contract inference may spend on one search for clauses.
constexpr Work MaxWorkPerClauseSearch = 1500 * WorkPerMillisecond;
/// The total work that inferring contracts for the threads of a system may take.
constexpr Work MaxThreadContractInferenceWork = 5000 * WorkPerMillisecond;
/// The work units charged for each control location when a repair collects the steps in the code of a thread with a
/// contract.
constexpr Work WorkPerSurveyedLocation = 10'000;
/// The work units charged for each step of a thread with a contract when a repair tests whether one of its effects lies
/// on a cycle.
constexpr Work WorkPerSurveyCycleStep = 100;
/// The weight of the edge between two variables that occur in one step, in the graph from which rely-guarantee proofs
/// derive the BDD variable order.
constexpr uint64_t BddOrderStepEdgeWeight = 1 << 12;
/// A local scalar's bits are interleaved with those of the numbers that it is used with only if these lie in at most
/// this many blocks of the BDD variable order. Set with `./dev bench contracts`.
constexpr size_t MaxBddBlocksJoinedByLocal = 3;
/// The work of the brief search of the whole system that follows a failed rely-guarantee proof, or certifies a
/// successful one.
constexpr Work MaxContractBugSearchWork = 1000 * WorkPerMillisecond;

//===----------------------------------------------------------------------===//
// Engines/Interface (bench interfaces)
//===----------------------------------------------------------------------===//

/// The subset construction for the legal words of a predicate abstraction approximates the rest after this many sets of
/// abstract states.
constexpr size_t MaxLegalWordSubsets = 1'000;
/// The subset construction for the legal words of a predicate abstraction approximates the rest after this many visits
/// of abstract states.
constexpr size_t MaxLegalWordStateVisits = 2'000'000;
/// The number of symbolic sets of states allowed for the deadlock check that certifies an interface from predicate
/// abstraction as permissive.
constexpr size_t MaxPermissivenessStateSets = 1'000;
/// The work units charged for each transition when an interface is compared with one over a smaller alphabet.
constexpr Work WorkPerInterfaceInclusionStep = 50;
/// The work units charged for each state and each transition of a thread that is explored in an arbitrary environment.
constexpr Work WorkPerOpenThreadTransition = 500;
/// A thread in an arbitrary environment is explored up to this many states before ranges are assumed for its integers.
constexpr uint64_t MaxThreadStatesWithoutRanges = 5000;
/// The search of a system for the interfaces of its threads gives up when the observed range of a shared or monitored
/// integer has grown more often than this, since an interface with all its values would be unreadable.
constexpr unsigned MaxSurveyRangeWidenings = 256;
/// The work units charged for each state when a system is searched for the interfaces of its threads.
constexpr Work WorkPerSurveyedState = 5000;
/// The time in seconds for an optional attempt to find the interface of a thread's definition by predicate abstraction,
/// which may not terminate on a growing integer.
constexpr double MaxPredicateFallbackSeconds = 5;
/// The work units allowed for finding the interfaces of all threads of a definition, for each state of the state limit.
constexpr Work ThreadInterfaceWorkPerState = 4000;
/// The work allowed for an optional search of the systems that contain a definition, so that a large system does not
/// delay an interface that needs no search.
constexpr Work MaxOptionalSurveyWork = 100 * WorkPerMillisecond;

//===----------------------------------------------------------------------===//
// Engines/Parameterized
//===----------------------------------------------------------------------===//

/// In a proof for every N, an operand of a product, division or bit operation is split into one case per value if it
/// has at most this many values.
constexpr int64_t MaxOperandValuesToSplit = 256;
/// The certifier of a proof for every N starts a fresh term context once its queries have created more than this many
/// terms.
constexpr size_t MaxClosureScratchTerms = 200'000;
/// The certifier of a proof for every N compares the views with at most this many states of the reference interpreter
/// for each size.
constexpr size_t MaxViewCoverStates = 20'000;
/// The certifier of a proof for every N stops visiting the reference interpreter's states of one size after looking up
/// this many combinations of threads in the views.
constexpr size_t MaxViewCoverLookups = 2'000'000;
/// The work units charged for one step of the reference interpreter while its states are compared with the views.
constexpr Work WorkPerViewCoverStep = 20'000;
/// For an integer that occurs in a product or remainder, each thread of a view after the first widens the exactly
/// tracked range by this many times the integer's greatest increment.
constexpr int64_t NonlinearViewWindowMargin = 8;
/// The work units charged for each term that is created while the rules for a proof for every N are built.
constexpr Work WorkPerFamilyRuleTerm = 1000;
/// The work units charged for each choice of a participant's control location while the rules for a proof for every N
/// are built.
constexpr Work WorkPerFamilyRuleLocation = 10'000;
/// The work units charged for each pair of elements of an assigned array while the rules for a proof for every N are
/// built, since each element may be copied from any other.
constexpr Work WorkPerFamilyRuleElementPair = 200;
/// The certifier of a proof for every N gives up on a query after this many iterations of refinement.
constexpr size_t MaxClosureRefinements = 10'000;
/// The certifier of a proof for every N gives up on a query once refinement has added more than this many symbolic
/// threads.
constexpr size_t MaxClosureQueryThreads = 100;
/// The views of a proof for every N record the exact value of a variable whose range has at most this many values.
/// Wider bit vectors are recorded exactly below this value.
constexpr int64_t MaxExactViewFieldValues = 256;
/// In a proof for every N, a quantifier or sum is unrolled if its index has a fixed range of at most this many values.
constexpr int64_t MaxFamilyBinderInstances = 1024;
/// In a proof for every N, merging thread-local steps stops once it has created this many times the original number of
/// rules.
constexpr size_t MaxLocalMergeRuleGrowth = 8;
/// The work units charged for recording one comparison, assignment or array access for a proof for every N, including
/// its later classification.
constexpr Work WorkPerIntegerUse = 500;
/// The work units charged for each subterm that is visited to find how the rules of a proof for every N use their
/// integers.
constexpr Work WorkPerIntegerUseSubterm = 100;
/// The work units charged for each candidate rule or candidate extension of a view in a proof for every N.
constexpr Work WorkPerViewCandidate = 15;
/// The work units charged for loading a view, for evaluating one case of a step on it, and for building a successor
/// view, in a proof for every N.
constexpr Work WorkPerViewCase = 250;
/// The work units charged for evaluating one term on a view in a proof for every N.
constexpr Work WorkPerViewTerm = 30;
/// The work units charged for loading or recomputing one recorded value of a view in a proof for every N.
constexpr Work WorkPerViewValue = 25;
/// In a proof for every N, a step looks at no more than this many threads outside its view. The certifier's
/// MaxThreadsOutsideView assumes the same number.
constexpr unsigned MaxExtraThreadsPerViewStep = 2;
/// In a proof for every N, the over-approximation of a step's successors is abandoned if it has more than this many new
/// views.
constexpr size_t MaxEstimatedSuccessorViews = 32;
/// The default schedule tries view abstraction only for a constant that gives at least this many threads or copies.
constexpr int32_t MinThreadsForViewsEngine = 8;
/// The views engine tries at most this many of the model's constants as the number of threads.
constexpr size_t MaxThreadCountConstants = 4;
/// The views engine tries views of one thread, then of two, and so on up to this many threads.
constexpr unsigned MaxThreadsPerViewInEngine = 3;
/// The work limit of the views engine when it runs alone.
constexpr Work MaxViewsEngineWork = 25'000 * WorkPerMillisecond;
/// The work limit of the views engine while other engines run beside it.
constexpr Work MaxViewsEngineWorkInSchedule = 2000 * WorkPerMillisecond;

//===----------------------------------------------------------------------===//
// Engines/Cluster
//===----------------------------------------------------------------------===//

/// The total size, in 64-bit words, of the batches that an MPI rank sends in one iteration. An iteration must take much
/// longer than a sleep in Ranks::wait().
constexpr size_t ClusterWordsPerIteration = size_t(1) << 19;
/// The least capacity, in 64-bit words, of a batch for one MPI rank. A batch must amortize the network's latency.
constexpr size_t MinClusterBatchWords = size_t(1) << 11;
/// The number of received states whose hash table slots an MPI rank prefetches together.
constexpr size_t ClusterPrefetchGroupStates = 128;

//===----------------------------------------------------------------------===//
// Repair/Edits (bench slips)
//===----------------------------------------------------------------------===//

/// Repair tries each local process as a new next state only in a definition with at most this many, since a generated
/// automaton would give millions of edits.
constexpr size_t MaxLocalsForNextStateEdits = 64;
/// A repair's new `if` encloses at most this many statements, unless it reaches to the end of their block.
constexpr size_t MaxStatementsUnderNewIf = 3;
/// A condition that repair synthesizes can use at most this many of the definition's arithmetic expressions as terms.
constexpr size_t MaxArithmeticConditionTerms = 4;
/// Calls from other definitions become terms of a condition that repair synthesizes only while it has fewer terms than
/// this.
constexpr size_t MaxTermsBeforeCopiedCalls = 16;
/// Constants that a definition does not use become terms of a synthesized condition only while it has fewer constant
/// terms than this. Set with `./dev bench slips`.
constexpr size_t MaxConditionConstantTerms = 6;
/// Repair replaces a value with new expressions of at most this many names, numbers and operators.
constexpr unsigned MaxReplacementExpressionSize = 3;
/// Two candidate expressions for a hole count as equivalent if they agree on this many sampled valuations of the
/// variables.
constexpr size_t FillingSampleValuations = 1024;
/// At most this many candidate fillings of a hole are generated for each operator or function and each size.
constexpr size_t MaxFillingsPerOperator = 1500;
/// At most this many pairs of operands are tried for each operator and size when the fillings of a hole are enumerated.
constexpr size_t MaxFillingOperandPairs = 8000;
/// Fields and array elements are added to the terms available at a hole only while it has fewer terms than this.
constexpr size_t MaxHoleTerms = 500;
/// The largest integer literal that the filling of a hole may use although it does not occur in the file.
constexpr int MaxInventedHoleLiteral = 16;
/// Repair tries each lock around at most this many pairs of code regions, the smallest first, since their number grows
/// with the fourth power of the statements.
constexpr size_t MaxLockRegionPairs = 200;
/// Constants that a definition does not use are offered to its repair edits only while these have fewer constants than
/// this. Set with `./dev bench slips`.
constexpr size_t MaxEditVocabularyConstants = 6;
/// Repair tries each number as the index of an inserted action only if that index takes at most this many values, and
/// otherwise only the least. Set with `./dev bench slips`.
constexpr size_t MaxLiteralIndexValues = 4;
/// Repair tries at most this many combinations of index expressions for each action that it inserts. Set with `./dev
/// bench slips`.
constexpr size_t MaxIndexVariantsPerAction = 24;

//===----------------------------------------------------------------------===//
// Repair/Judge (bench slips)
//===----------------------------------------------------------------------===//

/// When the runs of a fix are compared with the original's, an event may overtake at most this many events of its
/// thread, and at most this many events may be done early at once.
constexpr unsigned MaxEventReorderDistance = 8;

//===----------------------------------------------------------------------===//
// Repair/TraceRemoval (bench papers)
//===----------------------------------------------------------------------===//

/// The number of error traces from which abduction derives candidate conditions for the repair search.
constexpr size_t MaxAbducedTraces = 6;
/// The maximum number of abduced conditions of one component that the repair search is given.
constexpr size_t MaxAbducedConditions = 12;
/// Abduction treats a bit-vector variable with more bits than this as hard to eliminate, since elimination splits on
/// each bit.
constexpr unsigned MaxEasilyEliminatedBits = 8;
/// The maximum term size of a condition that abduction derives from the steps since a component's last receive. Larger
/// ones are dropped as unreadable.
constexpr size_t MaxReceivedConditionSize = 40;
/// After this many membership queries, assume-guarantee repair gives up the weakest assumption and learns the
/// component's own traces. The weakest one must distinguish all that the rest of the system can, so it may have far
/// more states than the component.
constexpr size_t MaxWeakestAssumptionQueries = 20'000;
/// Assume-guarantee repair gives up as divergent if a location needs another constraint after this many.
constexpr size_t MaxConstraintsPerLocation = 8;
/// The fixed work charged for each search for an error trace in assume-guarantee repair. One unit takes about as long
/// as one step of the system.
constexpr uint64_t WorkPerErrorSearch = 20;
/// The number of states that trace removal by guards enumerates before it tests whether a variable grows without bound.
/// Each further pass takes four times as many.
constexpr uint64_t FirstGuardSearchStates = 20'000;
/// The number of terms that a synthesized guard may compare with each other.
constexpr size_t MaxPairedGuardTerms = 24;
/// The number of constants that are tried in comparisons with each term of a synthesized guard.
constexpr size_t MaxGuardConstantsPerTerm = 64;
/// The maximum number of comparisons in a guard that trace removal synthesizes.
constexpr size_t MaxGuardComparisons = 64;
/// The work units charged for each state and each edge that trace removal by guards enumerates.
constexpr Work WorkPerGuardSearchStep = 1000;
/// The maximum number of control states explored to find a cycle that error traces can repeat without end.
constexpr size_t MaxPumpableCycleStates = 100'000;
/// The number of variables whose bounds are extrapolated from a sequence of repair constraints.
constexpr size_t MaxExtrapolatedVariables = 4;
/// The number of successive insufficient constraints at one location from which trace removal extrapolates a general
/// one. Detecting a stride needs at least three.
constexpr size_t ExtrapolatedConstraintCount = 3;
/// The maximum number of times that trace removal edits the text and parses it again.
constexpr unsigned MaxTraceRemovalIterations = 60;

//===----------------------------------------------------------------------===//
// Repair/Selection (bench slips)
//===----------------------------------------------------------------------===//

/// The maximum number of steps in one random run that samples the behavior of a system too large to explore. Set with
/// `./dev bench slips`.
constexpr unsigned MaxStepsPerBehaviorSample = 2000;
/// An action counts as recurring once it has occurred this many times in one sampled run. Set with `./dev bench slips`.
constexpr unsigned MinRepeatsOfRecurringAction = 8;
/// Counting the short runs that a repair loses or adds goes no deeper once it has visited this many edges of the
/// original system. Each depth keeps at most a tenth as many sets of states. Set with `./dev bench slips`.
constexpr size_t MaxEdgesForRunCounts = 10'000;
/// The work limit for computing repair conditions by safety games, in the units of StateSpace::work.
constexpr uint64_t MaxConditionGameWork = 5'000'000;
/// A game for a repair condition compares a term with all its observed values if there are at most this many, and
/// otherwise selects up to about this many.
constexpr size_t MaxGameBoundsPerTerm = 64;
/// If a term has too many values to try them all as bounds in a repair condition, this many of the smallest and of the
/// largest are tried.
constexpr ptrdiff_t ExtremeGameBoundCount = 8;
/// The number of variables whose pairwise sums and differences a computed repair condition may use.
constexpr size_t MaxVariablesInGameSums = 6;
/// The number of elementary steps of a condition game, such as evaluating one decision, that count as one unit of
/// StateSpace::work.
constexpr uint64_t GameStepsPerWorkUnit = 16;
/// A play of a condition game searches breadth-first until it has reached this many states, and then depth-first.
constexpr size_t BreadthFirstGameStates = 5000;
/// A computed repair condition with two comparisons draws them from this many candidates.
constexpr size_t MaxAtomsForConditionPairs = 120;
/// A computed repair condition with three comparisons draws them from this many candidates.
constexpr size_t MaxAtomsForConditionTriples = 24;
/// The number of equally short winning conditions that one search at a condition site returns.
constexpr size_t MaxShortestGameWinners = 3;
/// The maximum number of condition games that run in parallel as one batch.
constexpr size_t MaxGamesPerBatch = 8;
/// The number of further repairs to search for if those of an isolated definition are all rejected in the whole file.
constexpr unsigned ExtraContractRepairs = 4;
/// The work limit for rechecking a goal that does not use contracts, after a definition was repaired against its
/// contract.
constexpr Work MaxNonContractRecheckWork = 500 * WorkPerMillisecond;
/// The number of final counterexample steps that are searched for a check-then-act race. The search takes time cubic in
/// this number.
constexpr size_t MaxStepsForRaceDiagnosis = 200;
/// The number of consecutive edits that one process checks in a repair search, sharing their counterexamples.
constexpr size_t EditsPerQuickCheckSlice = 3;
/// The work charged for generating one candidate edit, in the units of StateSpace::work.
constexpr uint64_t WorkPerGeneratedEdit = 50;
/// The number of insufficient synchronization edits that the repair search tries to complete with a second edit.
constexpr size_t MaxPartialSyncRepairs = 4;
/// The number of still failing candidate repairs whose lost behavior is assessed in one parallel batch.
constexpr size_t LossAssessmentBatchSize = 12;
/// The number of still failing candidate repairs that each of three orderings selects for a further edit. Twice as many
/// are selected from those that pass but add a fault.
constexpr size_t ExtendedRepairsPerOrdering = 3;
/// The maximum number of still failing candidate repairs that are assessed before some are selected for a further edit.
constexpr size_t MaxAssessedFailingRepairs = 150;
/// The inputs of a counterexample are added to a repair's sample values for unbounded inputs until there are this many.
constexpr size_t MaxRepairSampleValues = 12;
/// The number of earlier counterexamples of a goal that a repair keeps for replay, besides the newest. Set with `./dev
/// bench slips`.
constexpr size_t MaxOlderCounterexamples = 8;
/// The work limit for a quick check of one edited model, in the units of StateSpace::work, a few million of which take
/// a second.
constexpr uint64_t RepairQuickCheckWork = 30'000;
/// The work limit for comparing a proved repair with the faulty model, in the units of StateSpace::work.
constexpr uint64_t RepairComparisonWork = 1'500'000;
/// The base allowance, in seconds, for proving a repair. Its checks get from a quarter to four times as much, converted
/// to work unless a solver may be needed. Set with `./dev bench slips`.
constexpr double RepairProofSeconds = 2;
/// The work units of a Budget that count as one unit of StateSpace::work when holes are filled.
constexpr uint64_t BudgetWorkPerFillingUnit = 200;
/// The number of counterexamples of each goal that are kept for replay on later fillings of holes.
constexpr size_t MaxFillingCounterexamples = 4;
/// The seconds for proving one filling of holes. They are converted to a work limit unless the data is unbounded.
constexpr unsigned FillingProofSeconds = 8;
/// The work limit for a quick check of one filling of a model's holes, in the units of StateSpace::work.
constexpr uint64_t FillingQuickCheckWork = 30'000;
/// The total work limit of the search for fillings of holes, in the units of StateSpace::work, a few million of which
/// take a second.
constexpr uint64_t MaxFillingSearchWork = 100'000'000;
/// The work to spend after finding the best filling of holes so far, if it may still be beaten, in the units of
/// StateSpace::work.
constexpr uint64_t WorkForBetterFilling = 20'000'000;
/// The work to spend on alternatives once the best filling of holes cannot be beaten, in the units of StateSpace::work.
/// The search also ends after this much work if no filling compiles.
constexpr uint64_t WorkForAlternativeFillings = 3'000'000;
/// The fixed work charged for compiling a model with one filling of its holes, in the units of StateSpace::work.
constexpr uint64_t WorkPerCompiledFilling = 1000;
/// The maximum number of transitions in the joint monitor of several goals in a condition game. Beyond it, only the
/// first monitor is used.
constexpr size_t MaxGameMonitorTransitions = 5000;
/// The work charged for each program transition when the arena of a condition game is set up, in the units of
/// StateSpace::work.
constexpr uint64_t WorkPerArenaTransition = 8;
/// The work charged for each step taken in the arena of a condition game, in the units of StateSpace::work.
constexpr uint64_t WorkPerArenaStep = 3;
/// The maximum number of outcomes of the repaired condition that one move of processes in a condition game may depend
/// on.
constexpr size_t MaxDecisionsPerGameMove = 64;
/// The number of texts of each size that are tried for a hole while searching for any filling that compiles.
constexpr size_t MaxDraftTextsPerSize = 40;
/// The size of the largest text that is tried for a hole while searching for any filling that compiles.
constexpr size_t MaxDraftTextSize = 3;
/// The seconds of processor time for checking each other goal of an unbounded system with threads during trace removal.
constexpr double OtherGoalCheckSeconds = 0.5;
/// The seconds for an optional task after a repair search: falling back on trace removal, or learning an assumption for
/// the report.
constexpr double OptionalRepairTaskSeconds = 4;
/// The seconds for learning an assumption for a repair's report if the system spawns threads, where it would only
/// repeat a thread's code.
constexpr double ThreadAssumptionSeconds = 0.05;
/// The work limit of the assume-guarantee repair loop when it runs as an optional task. One unit takes about as long as
/// one step of the system.
constexpr uint64_t MaxOptionalAgrWork = 100'000;
/// The total work limit of one search for repairs of a model, in the units of StateSpace::work.
constexpr uint64_t MaxRepairSearchWork = 42'000'000;
/// The work limit for checking whether the threads of one edited model can still do their actions of the sampled
/// passing runs, in the units of StateSpace::work.
constexpr uint64_t MaxActionSequenceWork = 200'000;
/// The number of random passing runs in each sample by which repairs are ranked.
constexpr size_t SampledPassingRunCount = 24;
/// A sampled passing run ends once it has this many actions and stores.
constexpr unsigned MaxEventsPerSampledRun = 48;
/// The number of states visited for each event of a sampled passing run when its edit distance from an edited model is
/// computed.
constexpr unsigned EditDistanceStatesPerEvent = 32;
/// The average number of steps after which a thread is preempted in the sampled passing runs with few context switches.
constexpr unsigned MeanStepsPerSampledTurn = 8;
/// The work units charged for each move of a network that the diagnosis of an unrepaired violation computes.
constexpr Work WorkPerDiagnosisMove = 1000;
/// The further work units charged for each thread in each move of a network that the diagnosis of an unrepaired
/// violation computes.
constexpr Work DiagnosisWorkPerThread = 50;
/// The diagnosis of an unrepaired violation tries all input values of a step if they have at most this many
/// combinations, and otherwise samples them.
constexpr uint64_t MaxDiagnosisInputValues = 64;
/// The number of constants, largest first, that are each lowered alone to find a small instance of a system under
/// repair.
constexpr size_t MaxSinglyShrunkConstants = 3;
/// The fixed work charged for lowering the model in each check of a thread under its contract, in the units of
/// StateSpace::work.
constexpr uint64_t WorkPerThreadCheck = 10'000;
/// The work units of a Budget that count as one unit of StateSpace::work when a thread is repaired under its contract.
constexpr Work BudgetWorkPerThreadCheckUnit = 100;
/// The total work limit for repairing one thread under its contract, in the units of StateSpace::work.
constexpr uint64_t MaxThreadRepairWork = 90'000'000;
/// After this much work, a search that wants several unverified repairs of a thread tries only edits lighter than its
/// best repair, in the units of StateSpace::work.
constexpr uint64_t WorkForOtherThreadGuesses = 3'000'000;
/// The cache of models with a trivial text in one hole is cleared when it has more entries than this.
constexpr size_t MaxCachedTrivialFillings = 16;
/// The work units charged for each edge visited while the diagnosis of a violation looks for fair cycles.
constexpr Work WorkPerFairCycleEdge = 100;
/// The work units charged for each move that the diagnosis of a violation adds to the product of the system and a
/// formula's automaton.
constexpr Work WorkPerDiagnosisProductMove = 2000;
/// The work limit for finding the step of a counterexample after which the failure is certain.
constexpr Work MaxTurningPointWork = 1000 * WorkPerMillisecond;
/// The number of nodes expanded before the diagnosis of a violation first looks for a successful run among them. It
/// doubles in each iteration.
constexpr size_t FirstSuccessSearchNodes = 4096;

//===----------------------------------------------------------------------===//
// C/Machine
//===----------------------------------------------------------------------===//

/// A single run of a C program checks the memory budget each time it has allocated this many bytes.
constexpr size_t BytesPerRunMemoryCheck = size_t(1) << 20;
/// The size in bytes of the pages in which a single run of a C program allocates the memory of an object on first use.
constexpr int64_t CRunPageBytes = 1024;
/// With mathematical integers, a run or search of a C program is cut off when it needs more distinct numbers beyond 64
/// bits than this.
constexpr size_t MaxCBigIntegers = 1 << 22;
/// A single run of a C program checks its step and memory limits after this many instructions.
constexpr uint64_t CInstructionsPerLimitCheck = 1 << 16;
/// A single run of a C program can report a stack overflow only if more calls than this are active.
constexpr size_t CCallDepthBeforeStackCheck = 10'000;

//===----------------------------------------------------------------------===//
// C/Project
//===----------------------------------------------------------------------===//

/// The recursion depth that is assumed when estimating the stack usage of a recursive C function.
constexpr int64_t AssumedCRecursionDepth = 1024;

//===----------------------------------------------------------------------===//
// C/Run (bench mutation)
//===----------------------------------------------------------------------===//

/// The solver effort for each query that moves an input of a C counterexample towards 0.
constexpr uint64_t EffortToMinimizeCInput = 50'000;
/// Moving the inputs of a C counterexample towards 0 stops once it has failed for more than this many inputs.
constexpr unsigned MaxFailedInputMinimizations = 3;
/// The most inputs of a C counterexample that are moved towards 0.
constexpr size_t MaxMinimizedCInputs = 64;
/// The most unwinding steps for the first formula in bounded model checking of C. If it needs more, a smaller bound is
/// checked first.
constexpr uint64_t MaxStepsOfFirstUnwinding = 4096;
/// In bounded model checking of C, a formula may take this many times the unwinding steps of the previous one. If it
/// needs more, a bound in between is checked first.
constexpr uint64_t UnwindingStepGrowth = 8;
/// The most steps for the run, and for the formula, that test whether all executions of a C program end at a false
/// assumption.
constexpr uint64_t MaxStepsOfCVacuityCheck = 1'000'000;
/// The solver effort for testing whether all executions of a C program end at a false assumption.
constexpr uint64_t EffortOfCVacuityCheck = 1'000'000;
/// In the formula of a C program, a read whose index has at most this many possible values is split into one case for
/// each, which the solver handles better than comparisons of indices.
constexpr int64_t MaxCellsForIndexCaseSplit = 64;

//===----------------------------------------------------------------------===//
// C/Lower
//===----------------------------------------------------------------------===//

/// In the translation of C, an arbitrary object with more scalar elements than this is read as one array input if
/// possible, and not element by element.
constexpr int64_t MaxCInputScalarsBeforeArray = 4;
/// The translation of C gives up on an arbitrary object with more scalar elements than this if each needs an input of
/// its own.
constexpr int64_t MaxSeparateCInputScalars = 256;
/// The translation of C unrolls a `memset` or a copy of at most this many scalar elements. It is also the longest array
/// that it fills with an arbitrary string.
constexpr int64_t MaxUnrolledCCopyScalars = 128;
/// In the translation of C, the IR variable of a local or heap array starts as zeros if it has at most this many
/// elements. A longer one gets no initial value.
constexpr uint64_t MaxZeroedCLocalArrayLength = 4096;
/// The translation of C gives up on an indexed global array with more elements than this.
constexpr uint64_t MaxTranslatedCGlobalLength = 1 << 20;
/// The translation of C gives up on a loop that must be unrolled and has more iterations than this.
constexpr uint32_t MaxUnrolledCIterations = 32;
/// In the translation of C, a step outside an atomic section ends before a branch if it has more paths than this.
constexpr size_t MaxPathsPerCStep = 4;
/// In the translation of C, a step outside an atomic section ends before a branch if its first path has more statements
/// than this.
constexpr size_t MaxStatementsPerCStep = 64;
/// In the translation of C, a step inside an atomic section ends before a branch if it has more paths than this.
constexpr size_t MaxPathsPerAtomicCStep = 256;
/// The translation of C gives up on a program with more threads than this, including the main thread.
constexpr size_t MaxTranslatedCThreads = 8;
/// The translation of C gives up once all its fixpoint passes together have visited this many statements and
/// expressions.
constexpr uint64_t MaxCTranslationNodesInTotal = 500'000;
/// The translation of C gives up if one pass visits more statements and expressions than this, with all calls inlined.
constexpr uint64_t MaxCTranslationNodesPerPass = 30'000;
/// The translation of C inlines recursive calls of a function up to this depth, and gives up beyond it.
constexpr unsigned MaxInlinedCRecursionDepth = 16;

//===----------------------------------------------------------------------===//
// C/Prove
//===----------------------------------------------------------------------===//

/// Random testing of a C program draws at most this many values for each input of a run.
constexpr uint32_t MaxSampledValuesPerCInput = 4096;
/// Random testing of a C program spends this many interpreter steps on each input size.
constexpr uint64_t CSamplingStepsPerInputSize = 1'000'000;
/// Random testing of a C program charges this many interpreter steps for starting a run.
constexpr uint64_t CSamplingStepsChargedPerRun = 200;
/// Random testing of a C program charges this many interpreter steps for drawing one input value.
constexpr uint64_t CSamplingStepsChargedPerValue = 4;
/// In random testing of a C program, a run may take this many interpreter steps times the input size.
constexpr uint64_t CSamplingRunStepsPerSize = 100;
/// The limit, in interpreter steps, for the single long run that decides a C program without inputs.
constexpr uint64_t MaxLongCRunSteps = 200'000'000;
/// The solver's effort limit for testing whether one lemma of a printed C loop invariant follows from the others.
constexpr uint64_t CLemmaRedundancyEffort = 5000;
/// The provers are not tried on a C program whose threads have more combinations of control locations than this.
constexpr double MaxCProofLocationCombinations = 50'000;
/// A proof of a C program uses the engine that makes concrete runs only if no array has more elements than this.
constexpr uint64_t MaxCArrayLengthForProverRuns = 4096;
/// The provers' work limit for each translation of a C program in the first proof attempt. Guessing an invariant gets
/// twice as much, and each further attempt doubles both.
constexpr Work FirstCProofAttemptWork = 600 * WorkPerMillisecond;
/// The maximum number of proof attempts for a C program, each with twice the work limit of the previous one.
constexpr unsigned MaxCProofAttempts = 30;
/// The time in seconds that the bounded check of a C program with loops gets before the provers are tried.
constexpr double FirstBoundedCCheckSeconds = 1.5;

//===----------------------------------------------------------------------===//
// C/Threads (bench programs)
//===----------------------------------------------------------------------===//

/// In the search of C, the interval of an abstracted number is widened to its whole type once it has grown more often
/// than this in one propagation.
constexpr unsigned MaxIgnoredIntervalGrowths = 4;
/// The work units charged for each bytecode instruction that the search of C executes.
constexpr Work WorkPerSearchedInstruction = 15;
/// The work units charged in the search of C for each state examined, each step of a thread computed, and each
/// transition stored.
constexpr Work WorkPerThreadStep = 300;
/// The work units charged for each live thread of a state that the search of C examines.
constexpr Work WorkPerExaminedThread = 100;
/// The work units charged per thread each time that symmetry reduction sorts or compares the threads of a C program's
/// state.
constexpr Work WorkPerSortedThread = 250;
/// After this many work units, the search of C adds random walks, and stops postponing spurious wakeups. The work of a
/// walk and the time for which the first run is favored are derived from it.
constexpr Work WorkBeforeThreadRandomWalks = 300 * WorkPerMillisecond;
/// From this depth on, in transitions, the search of C lowers a run's priority each time its length doubles, so that an
/// infinite run cannot starve the others.
constexpr uint32_t MinDepthForExtraDelays = 256;
/// The search of C stops training its stubborn sets after this many consecutive random walks that show no new access.
constexpr size_t MaxWalksWithoutNewAccess = 8;
/// The factor by which the states of the search of C grow between two restarts, and its work between two checks for
/// stuck threads.
constexpr size_t ThreadSearchGrowthFactor = 4;
/// A long search of C spends one part in this many of its work on random walks.
constexpr size_t ThreadWalkShareDivisor = 6;
/// The number of states above which the search of C first restarts, if its stubborn sets have learned new accesses.
constexpr size_t StatesAtFirstSearchRestart = 1024;
/// The base-2 logarithm of the number of entries in the cache from addresses to memory locations in the search of C.
/// Nearly all accesses go to the same few bytes.
constexpr unsigned RecentPlaceCacheBits = 9;
/// The search for busy-waiting loops checks its budget once in this many states.
constexpr size_t PollingStatesPerBudgetCheck = 1024;
/// The work units charged for each bytecode instruction that runs while the event graph of a C program is recorded.
constexpr Work WorkPerRecordedInstruction = 40;
/// The work units charged for each edge of a C program's event graph. They include the work of FixJudge, which
/// traverses the edge several times.
constexpr Work WorkPerProgramGraphEdge = 4000;
/// Symmetry reduction counts as useful for a C program if at least this fraction of the examined states has identical
/// live threads.
constexpr double MinIdenticalThreadFraction = 0.1;
/// An abstract search of C without symmetry is dropped if it has abstracted no number in more than this many states,
/// unless the exact search has skipped runs.
constexpr uint64_t AbstractSearchTrialStates = 2'000;
/// A search of C with symmetry reduction is dropped if it has more than this many states, and too few of them have
/// identical threads.
constexpr uint64_t SymmetricSearchTrialStates = 300;
/// A turn of an abstract search of C is divided into this many slices. A search without symmetry that saves no states
/// ends after the current slice.
constexpr Work SlicesPerAbstractTurn = 4;
/// The work units of one turn of the exact search of C, which alternates with the abstract searches.
constexpr Work ExactThreadSearchTurn = 200 * WorkPerMillisecond;
/// While the exact search of C runs, a turn of an abstract search is shorter than the exact search's turn by this
/// factor, unless the abstract search is promising.
constexpr Work AbstractTurnDivisor = 4;
/// After a goal of a C program is proved, the search continues this many times as long as after a violation
/// (ThreadOptions::workAfterFinding).
constexpr Work WorkFactorAfterThreadProof = 10;
/// A turn of the exact search of C is divided into this many slices. The first turn ends after a slice in which the
/// search had to skip runs.
constexpr Work SlicesPerExactTurn = 20;
/// With fewer threads of one start routine than this, a C program gets no search with symmetry reduction.
constexpr size_t MinThreadsForSymmetry = 3;
/// With at least this many threads of one start routine, the searches of C with symmetry reduction start at once, and
/// not only when the exact search takes long.
constexpr size_t MinThreadsForEarlySymmetry = 5;
/// The turn of a promising symmetric search of C doubles with each further thread of one start routine, up to this many
/// threads.
constexpr size_t MaxThreadsForLongerTurns = 9;
/// Sleeper subsumption keeps at most this many states that differ only in which threads sleep, since distinct threads
/// can sleep in too many combinations to compare them all.
constexpr size_t MaxSleeperStatesPerKey = 16;
/// An entry in the cache of a C thread's steps is large if its steps have read more values than this. Each thread keeps
/// at most one large entry.
constexpr size_t MaxReadsOfSmallCachedStep = 256;
/// The base-2 logarithm of the number of sets in each thread's set-associative cache of steps, in the search of C.
constexpr unsigned StepCacheSetBits = 4;
/// The number of entries in each set of a thread's cache of steps, in the search of C.
constexpr unsigned StepCacheAssociativity = 4;
/// A step of a C thread ends after this many loop iterations and calls, unless it is inside an atomic section.
constexpr unsigned MaxIterationsPerThreadStep = 1 << 10;
/// A step of a C thread cannot end inside an atomic section, so there the run is abandoned after this many loop
/// iterations and calls.
constexpr unsigned MaxIterationsPerAtomicSection = 1 << 17;
/// The search of C tries at most this many combinations of nondeterministic choices for one step of a thread, and is
/// incomplete beyond that.
constexpr size_t MaxAlternativeThreadSteps = 1 << 14;
/// In an abstract search of C, an operator on inputs yields at most this many different intervals. Any further result
/// is widened to its whole type.
constexpr size_t MaxIntervalsPerInstruction = 8;
/// An arbitrary number that the C library asks for is chosen at once if it has at most this many values. Otherwise it
/// stays an interval.
constexpr int64_t MaxEagerlyChosenValues = 2;
/// The stubborn sets of the search of C keep at most this many tables of future accesses: a general one, and one for
/// each of the first locks. Each costs as much as the first.
constexpr size_t MaxFutureAccessTables = 8;
/// The work units for which the exact search of a candidate C patch runs alone, before abstract searches are started.
constexpr Work InitialSurveyWork = 20 * WorkPerMillisecond;
/// A step in the trace of a C program counts as accessing everything if it has more accesses than this, since each of
/// its lines stores a copy of them.
constexpr size_t MaxAccessesPerTraceLine = 256;

//===----------------------------------------------------------------------===//
// C/Check
//===----------------------------------------------------------------------===//

/// The work limit for the explicit-state search of a C program without threads, if the user set no time limit.
constexpr Work MaxSequentialCSearchWork = 20'000 * WorkPerMillisecond;
/// The work limit for the short search of a C program in the version of the reader (Clang or built-in) that did not
/// give the verdict.
constexpr Work OtherCReaderSearchWork = 50 * WorkPerMillisecond;
/// The work that the explicit-state search of a C program with threads gets before the provers' first turn. It also
/// limits the search that replays a prover's inputs.
constexpr Work CThreadSearchWorkBeforeProvers = 4000 * WorkPerMillisecond;

//===----------------------------------------------------------------------===//
// C/Repair (bench mutation)
//===----------------------------------------------------------------------===//

/// The number of passing runs on random inputs with which the candidate repairs of a C program are compared.
constexpr size_t PassingRunsInRepairSample = 100;
/// The most runs of a C program on random inputs that are made to collect the passing runs for comparing repairs.
constexpr size_t MaxRunsForRepairSample = 400;
/// When random inputs are drawn for a C program, an input array counts as having at most this many elements.
constexpr uint64_t MaxSampledArrayLength = 256;
/// The number of random small inputs on which a C program and its repairs are run without the unwinding bound.
constexpr unsigned SmallInputRunCount = 100;
/// The random inputs for running a C program without the unwinding bound are reduced modulo this number.
constexpr unsigned SmallInputModulus = 12;
/// In a run without the unwinding bound, a repaired C program may take this many times MaxStepsOfUnboundedOriginal
/// before it counts as not terminating.
constexpr unsigned UnboundedMutantStepFactor = 50;
/// A small input is used to test repairs beyond the unwinding bound only if the original C program finishes on it
/// within this many steps.
constexpr uint64_t MaxStepsOfUnboundedOriginal = 10'000;
/// The number of characters at the start of each failing test's input and output from which repair by tests takes
/// numbers and words for its edits.
constexpr size_t ScannedTestPrefixLength = 200;
/// The most failing inputs that are collected to refute one mutant of a C program. More give no better blocking
/// clauses.
constexpr size_t MaxRefutingSamplesPerMutant = 4;
/// The most program formulas that repair by mutations keeps at once: the common one, and those of mutants that need
/// their own.
constexpr size_t MaxCachedMutantFormulas = 8;
/// The most counterexample-guided iterations in one search for the unknown constants of a mutant of a C program.
constexpr unsigned MaxConstantSynthesisIterations = 200;
/// A mutant of a C program that the solver could not decide is tried again with this many times the normal solver
/// effort.
constexpr uint64_t PostponedMutantEffortFactor = 10;
/// In repair by tests, the initial step limit of a run, before the allowance for the size of the test is added.
constexpr uint64_t BaseStepsPerTestRun = 20'000;
/// In repair by tests, the factor between a short step limit and a long one, as when a promising candidate that hit its
/// limit is run again.
constexpr uint64_t SlowTestStepFactor = 50;
/// In repair by tests, the number of best edited versions on which a further edit is tried.
constexpr size_t MaxVersionsForFurtherEdit = 6;
/// In repair by tests, the most repairs that are collected and ranked unless the user asks for more, since weak tests
/// allow any number.
constexpr size_t MaxRankedTestRepairs = 50;
/// In repair by tests, the steps added to a run's initial limit for each character of the test's input and expected
/// output.
constexpr uint64_t StepsPerTestCharacter = 200;
/// In repair by tests, the factor by which the step limit grows for a run that has not finished. A candidate also gets
/// this many times the steps of the version that it was edited from.
constexpr uint64_t TestStepLimitGrowth = 4;
/// In repair by tests, the most user tests, and also the most generated ones, that are run to decide whether a version
/// gets a further edit.
constexpr size_t MaxTestsToScoreVersion = 20;
/// The number of inputs that are generated to tell apart and rank the repairs that pass all tests.
constexpr size_t InputsToRankTestRepairs = 100;
/// The number of tests that are generated from a reference solution with values within the ranges of the user's tests.
constexpr size_t GeneratedTestsWithinRange = 300;
/// The number of tests that are generated from a reference solution with values that may exceed the ranges of the
/// user's tests.
constexpr size_t GeneratedTestsBeyondRange = 150;
/// When generated test inputs may exceed the ranges of the user's tests, the range of each number extends at least to
/// this value.
constexpr double MinWidenedInputMaximum = 10;
/// The number of the user's tests, shortest first, whose inputs are mutated to generate new tests.
constexpr size_t MaxSeedTestsForGeneration = 30;
/// The most mutated inputs that are tried for each test that is to be generated, on average.
constexpr size_t AttemptsPerGeneratedTest = 10;
/// The steps of the reference program that test generation may spend for each wanted test. It is also the least step
/// limit of a run on a mutated input.
constexpr uint64_t StepsPerGeneratedTest = 300'000;
/// A run on a generated input may take this many times the steps of the longest run on one of the user's tests.
constexpr uint64_t GeneratedTestStepFactor = 4;

//===----------------------------------------------------------------------===//
// C/Sync
//===----------------------------------------------------------------------===//

/// The most nested calls that the repair of C threads follows to recognize a wrapper of a lock function or of an error
/// exit. It also stops recursion.
constexpr unsigned MaxSyncWrapperDepth = 4;
/// The work limit for each event graph when a user's fix of a program with threads is judged.
constexpr Work WorkPerGraphOfUserFix = 2000 * WorkPerMillisecond;
/// The work limit for each check of a user's fix of a program with threads in which a size constant is incremented.
constexpr Work WorkPerLargerSizeCheck = 500 * WorkPerMillisecond;
/// The most size constants that are incremented, one at a time, to check a user's fix of a program with threads again.
constexpr size_t MaxIncrementedSizeConstants = 16;
/// The most new positions in each direction within its block that are proposed for a synchronization statement of a C
/// program.
constexpr unsigned MaxMoveTargetsPerStatement = 6;
/// The work limit for the event graph of each candidate patch of a C program with threads.
constexpr Work WorkPerGraphOfSyncPatch = 300 * WorkPerMillisecond;
/// The fixed work that is charged for parsing one candidate patch of a C program with threads.
constexpr Work WorkToParseSyncPatch = 10 * WorkPerMillisecond;
/// The work that is charged for each source byte when a candidate patch of a C program with threads is parsed.
constexpr Work WorkPerByteOfSyncPatch = 1000;
/// The work that the check of a candidate patch of a C program with threads spends after its first fault, to collect
/// the others.
constexpr Work WorkForMoreFaultsOfSyncPatch = 30 * WorkPerMillisecond;
/// The work limit for the first check of each candidate patch of a C program with threads.
constexpr Work WorkToCheckSyncPatch = 1000 * WorkPerMillisecond;
/// If no patch of a C program with threads is proved by its first check, the best ones are checked again with this work
/// limit.
constexpr Work WorkToProveSyncPatch = 5000 * WorkPerMillisecond;
/// The work that is spent on finding a first patch of a C program with threads, unless the user has set a timeout.
constexpr Work WorkToFindFirstSyncPatch = 8000 * WorkPerMillisecond;
/// Once a patch of a C program with threads is found, the search goes on for this much work for each requested
/// alternative.
constexpr Work WorkPerAlternativeSyncPatch = 1000 * WorkPerMillisecond;
/// A candidate patch of a C program with threads is extended only if at most this many of its edits failed to reduce
/// the faults.
constexpr unsigned MaxUnhelpfulSyncEdits = 2;
/// The cost that is added to the queue priority of a candidate patch of a C program with threads for each of its edits
/// that failed to reduce the faults.
constexpr unsigned PenaltyPerUnhelpfulSyncEdit = 8;
/// The number of call stack frames, from a racing access outwards, in which the repair of C threads tries to place a
/// lock.
constexpr size_t MaxCallLevelsForRaceLock = 3;
/// The most consecutive critical sections or other synchronizing statements that the repair of C threads merges into
/// one critical section.
constexpr unsigned MaxMergedSyncStatements = 4;
/// The work that one step of comparing the event graphs of two versions of a program with threads counts as.
constexpr Work WorkPerEventGraphCompareStep = 200;

//===----------------------------------------------------------------------===//
// Services/Report
//===----------------------------------------------------------------------===//

/// The maximum number of cells in the raster with which a drawing of an LTS avoids overlapping arrows and labels. A
/// larger drawing gets coarser cells.
constexpr double MaxDrawingRasterCells = 4e6;
/// The approximate total number of distance constraints between nearby nodes in the layout of a large graph.
constexpr size_t MaxLayoutNeighborConstraints = 250'000;
/// The approximate number of pivot nodes that get distance constraints to all nodes in the layout of a large graph.
/// Each other node gets constraints to at least about this many nearby nodes.
constexpr size_t LayoutPivotCount = 30;

//===----------------------------------------------------------------------===//
// Services/Grade (bench export)
//===----------------------------------------------------------------------===//

/// Loading an exercise and checking its reference solution gets at least this many seconds, even if the limit for a
/// submission is lower.
constexpr double MinExerciseLoadSeconds = 2;
/// The work limit of the search for edits that make one graded submission pass.
constexpr uint64_t MaxGradingHintWork = 8'000'000;
/// In the search for grading hints, an edited submission may have this many times the states of the original or of the
/// reference solution, whichever is larger.
constexpr uint64_t MaxGradingHintStateGrowth = 4;
/// Lenient grading tries at most this many of a submission's definitions as a graded system that the student has
/// misnamed.
constexpr size_t MaxLenientSystemCandidates = 16;
/// Lenient grading gives up on a submission that still has errors after this many passes of blanking out the erroneous
/// definitions.
constexpr size_t MaxLenientErrorRemovalPasses = 20;
/// Lenient grading tries at most this many interpretations of a submission, each with its own choice of definitions and
/// action names.
constexpr size_t MaxLenientInterpretations = 24;
/// The work limit, worth a few seconds, of each search for a renaming of a student's actions that preserves all
/// ordering relations of the reference solution.
constexpr int64_t MaxExactActionRenamingWork = 20'000'000;
/// The work limit, worth a few milliseconds, of each later search for a renaming of a student's actions, which
/// tolerates more differences from the reference solution.
constexpr int64_t MaxInexactActionRenamingWork = 500'000;
/// Lenient grading searches for renamings of actions only if the number of actions times the number of transitions is
/// at most this, for both the submission and the reference solution.
constexpr size_t MaxLtsSizeForActionRenaming = 10'000'000;
/// Lenient grading accepts a renaming that also matches ungraded actions only if it preserves the order of more than
/// this fraction of the reference solution's action pairs. Otherwise it matches fewer actions.
constexpr double MinPreservedActionOrderFraction = 2.0 / 3;
/// A graded system with up to this many states is composed in full, so that its counterexamples are shortest. This is
/// also the state limit of the first, explicit-state search for each graded goal.
constexpr uint64_t MaxStatesToComposeInGrading = 100'000;
/// The state limit of the searches that grading can do without, such as comparing behavior that earns no points.
constexpr uint64_t MaxOptionalGradingStates = uint64_t(1) << 20;

//===----------------------------------------------------------------------===//
// Services/Workspace
//===----------------------------------------------------------------------===//

/// The total work limit for drafting contracts again with other values of the model's constants, in order to write
/// their numbers in terms of those constants.
constexpr Work MaxContractGeneralizationWork = 4'000 * WorkPerMillisecond;
/// The work limit for certifying a goal about every N at one value of N.
constexpr Work MaxCertificationWorkPerSize = 20'000 * WorkPerMillisecond;
/// A proof for every N by view abstraction tries views of at most this many threads.
constexpr unsigned MaxThreadsPerViewForEveryN = 4;
/// The repair of a goal about every N searches for a change at no more than this many values of N.
constexpr unsigned MaxRepairSizesForEveryN = 3;
/// The work limit for the searches of a goal about every N at the sizes that matter most: those below the first size
/// that a proof covers, and those up to the declared size or a small typical one. A failure that runs out of work is
/// retried with this much more.
constexpr Work MaxEssentialSizeSearchWork = 2000 * WorkPerMillisecond;
/// The work that a goal about every N is charged at each value of N for semantic analysis, lowering and review, which
/// count little work themselves.
constexpr Work SizeSetupWorkPerQuestion = 2 * WorkPerMillisecond;
/// The additional work that a goal about every N is charged at each value of N for analyzing and lowering each
/// component of its system.
constexpr Work SizeSetupWorkPerComponent = WorkPerMillisecond / 2;

//===----------------------------------------------------------------------===//
// Services/View
//===----------------------------------------------------------------------===//

/// Once an HTML page has used up its work for minimization, only automata with at most this many transitions are still
/// minimized.
constexpr size_t MaxTransitionsMinimizedLate = 500;
/// An HTML page offers the minimized form only of automata with at most this many transitions.
constexpr size_t MaxTransitionsMinimizedForPage = 50'000;
/// The most work units that an HTML page spends on minimizing one automaton.
constexpr Work MaxMinimizeWorkPerAutomaton = 5 * WorkPerMillisecond;
/// The most transitions, over all automata of an HTML page, that get a precomputed drawing.
constexpr size_t MaxPredrawnPageTransitions = 20'000;
/// In a composed automaton on an HTML page, a component's states get their source names only if it has at most this
/// many.
constexpr uint32_t MaxNamedComponentStates = 10'000;
/// An HTML page has the names of an array's elements only if it has at most this many.
constexpr size_t MaxNamedArrayElements = 1024;
/// The state table of an HTML page lists all elements and fields of a variable if it has at most this many, and
/// otherwise only the relevant ones.
constexpr size_t MaxFullyListedVariableParts = 256;
/// For an HTML page, shared variables that are used together count as probably too large for a state graph if they have
/// more combinations of values than this.
constexpr int64_t WideSharedMemoryValues = int64_t(1) << 40;
/// The work units that an HTML page spends on trying to build the components' state graphs if a shared memory has very
/// many possible values.
constexpr Work PageWorkForWideMemory = 30 * WorkPerMillisecond;
/// If an implicit composition that no goal names has more components than this, an HTML page lowers its state limit
/// quadratically in their number.
constexpr uint64_t MaxComponentsAtFullPageLimit = 10;
/// The limit on the summed nesting depths of the components of all systems on an HTML page, since each level of nested
/// composites lists the components of all levels below it. Set with test/bench/growth.py.
constexpr size_t MaxPageNestingTotal = 100'000;
/// An implicit composition with data that no goal names can be stepped by hand on an HTML page only if it has at most
/// this many components.
constexpr size_t MaxComponentsForPageStepping = 32;
/// The most work units that an HTML page spends on finding unreachable code.
constexpr Work MaxWorkForUnreachableCode = 200 * WorkPerMillisecond;
/// An HTML page does not look for unreachable code if a check has found more states than this, which is about what the
/// work limit allows.
constexpr uint64_t MaxStatesForUnreachableCode = 10'000;
/// An HTML page does not look for unreachable code if a check that stopped at a violation has found more states than
/// this. The limit is lower, since that check has counted only some of the states.
constexpr uint64_t MaxViolationStatesForDeadCode = 2000;

//===----------------------------------------------------------------------===//
// Services/Lsp
//===----------------------------------------------------------------------===//

/// The most tokens that the editor scans for the end of one construct when it recovers declarations from a text with
/// errors. It keeps the time linear, and realistic code stays far below it.
constexpr size_t MaxTokensPerDeclarationScan = 200;
/// The deepest nesting of types that the editor recovers from a text with errors. It keeps the stack small, and
/// realistic code stays far below it.
constexpr size_t MaxScannedTypeNesting = 16;
/// The longest access path or chain of aliases whose type the editor computes, since a `typedef` in a text with errors
/// can refer to itself.
constexpr size_t MaxEditorTypeLookupDepth = 64;
/// The interval in milliseconds at which the language server checks that the editor's process still exists.
constexpr int EditorAlivePollMilliseconds = 1000;
/// The most checks and repairs that the language server runs at a time. Further ones wait.
constexpr int64_t MaxConcurrentEditorJobs = 2;
/// The editor takes a line's comment as the description of a name only if the name is among this many first tokens of
/// the line.
constexpr size_t MaxTokensBackToLineComment = 24;

//===----------------------------------------------------------------------===//
// Services/Logs
//===----------------------------------------------------------------------===//

/// The number of bytes at the start of a log that are searched for a CSV header, and for JSON or EDN objects below it.
constexpr size_t CsvDetectionBytes = 256 << 10;
/// A log counts as CSV once this many rows below its header have named an action before any line begins like a JSON or
/// EDN object.
constexpr size_t CsvEventsToConfirmFormat = 10;
/// The most rows that may precede the header of a CSV log.
constexpr size_t MaxRowsAboveCsvHeader = 20;
/// The number of recent passed tests that `drive` keeps, to search them for the cause of a bad exit code.
constexpr size_t MaxRememberedPassedTests = 1 << 16;
/// `drive` generates a test for each transition only if the model, as a Mealy machine, has at most this many
/// transitions.
constexpr uint64_t MaxTestPlanTransitions = 1'000'000;
/// The number of calls that `drive` assumes for the test of one transition, when it decides whether the allowed calls
/// can cover all transitions.
constexpr uint64_t CallsPerTransitionTest = 4;
/// The shortest length, in calls, that `drive` draws for a random test.
constexpr uint64_t MinRandomTestCalls = 8;
/// The number of lengths from which `drive` draws that of a random test. Each is twice the previous one.
constexpr uint64_t RandomTestLengthChoices = 8;
/// In a random test of `drive`, only this many leading scalar arguments of an input affect how likely it is to be
/// chosen.
constexpr uint64_t WeightedTestArguments = 4;
/// `drive` stops shrinking a failing test after this many hangs, since each costs a whole timeout.
constexpr unsigned MaxHangsWhileShrinking = 3;
/// `drive` may spend this many calls on shrinking a failing test, even if the user allows fewer calls for testing.
constexpr uint64_t MinCallsForShrinking = 10'000;
/// The most states that are explored to find the components' start states, and again to decide whether a session of a
/// log is finished.
constexpr size_t MaxStatesForSessionEnding = 20'000;
/// The cache from a log's action names to the model's spellings is cleared when it has this many entries.
constexpr size_t MaxCachedActionSpellings = 1 << 16;
/// The number of events of a log file that are read before the search begins, to learn which variables the log
/// mentions.
constexpr uint64_t LogEventsReadInAdvance = 1024;
/// Log validation tests a model for symmetry in its component indices only if its state graph has at most this many
/// transitions.
constexpr size_t MaxTransitionsForLogSymmetry = 50'000;
/// If an input has more possible messages than this, `drive` sends only a sample of them.
constexpr uint64_t MaxExhaustiveTestMessages = 256;
/// The most states that `drive` explores by unlogged steps to find the inputs that it may send next.
constexpr size_t MaxStatesForAllowedInputs = 4096;
/// The cache in which `drive` keeps the allowed inputs of each set of states is cleared when it exceeds this many
/// entries.
constexpr size_t MaxCachedAllowedInputs = 1 << 15;
/// The most states at one log position that are compared with a state to see whether one subsumes it.
constexpr size_t MaxLogSubsumptionCandidates = 4096;
/// The number of bytes of a log that are read or decompressed at a time.
constexpr size_t LogReadBlockBytes = size_t(1) << 16;
/// While waiting for a log from a pipe, the budget is checked at this interval in milliseconds.
constexpr int LogPipePollMilliseconds = 50;
/// A log from a pipe can be reread from its start until this many bytes of it have been consumed.
constexpr size_t RewindablePipeBytes = size_t(4) << 20;
/// Log validation reports its progress whenever the events read and the states found since the last report add up to
/// this number.
constexpr uint64_t LogWorkBetweenProgressReports = 1000;
/// The search of a log turns on its lookahead and its priority heuristics once one log position has more than this many
/// states.
constexpr size_t LargeLogLayerStates = 64;
/// In the search of a log, an unlogged step can raise a state's queue delay to at most this factor times its parent's
/// delay plus one.
constexpr uint64_t LogQueueDelayGrowth = 4;
/// Runs that violate a goal read at most this many events from a pipe beyond the furthest run without a violation.
constexpr uint64_t MaxPipeLeadOfViolatingRuns = 1 << 16;
/// The search of a log picks the most promising log position among this many of the latest ones that have unexpanded
/// states.
constexpr size_t MaxLogLayersCompared = 256;
/// In the search of a log, the earliest log position gets one extra expansion per turn for each this many positions
/// that it lags behind.
constexpr int64_t LogLayersPerExtraTurn = 256;
/// In the search of a log, the most extra expansions that the earliest log position gets for each expansion at a later
/// one.
constexpr int64_t MaxExtraTurnsOfFirstLogLayer = 64;
/// In the search of a log, an expansion at the earliest log position counts as this many if many states there differ
/// only in data.
constexpr int64_t TurnCostOfLargeLogLayer = 8;
/// The search of a log checks its budget after processing states with about this many state vector slots in total.
constexpr uint64_t LogSlotsBetweenBudgetChecks = 1 << 20;
/// The fixed cost of a state in the search of a log, in state vector slots, for spacing the budget checks.
constexpr uint64_t LogStateOverheadSlots = 256;
/// When the search of a log discards old steps, it keeps those of at least this many recent events for the explanation.
constexpr uint64_t MinRememberedLogEvents = 128;
/// The number of events of a log that the lookahead scans for a component's next event.
constexpr uint64_t LogLookaheadEvents = 4096;
/// The most local states of a component that the lookahead expands to decide whether it can reach its next logged
/// event.
constexpr unsigned MaxLogLookaheadStates = 16;
/// The most states that are explored to find which events can follow in a session of a log.
constexpr size_t MaxStatesForNextEvents = 64;
/// The cache that says which events can follow a log session's set of states is cleared when it has this many entries.
constexpr size_t MaxCachedSessionStateSets = 4096;
/// The most states that are explored to check that the silent steps after a log's last event do not fail.
constexpr size_t MaxStatesAfterLastLogEvent = 20'000;
/// When a rejected log is explained, no further steps of an action are tried once it has more than this many allowed
/// messages.
constexpr size_t MaxMessagesForAllowedEvents = 1024;
/// The most states that are explored by unlogged steps to explain why the model rejects a logged event.
constexpr size_t MaxStatesToExplainRejection = 256;
/// The most states that are explored by unlogged steps to explain why no event can follow in a session of a log.
constexpr size_t MaxStatesToExplainStuckSession = 20'000;
/// The most stuck sessions of a log whose states are kept for the report. Further ones are only counted.
constexpr size_t MaxStoredStuckSessions = 10'000;
/// The state limit for advancing a session of a log by one event. Beyond it, the session's events are collected for a
/// later search.
constexpr uint64_t MaxStatesPerSessionEvent = 1000;
/// The state limit of the first search of a log session whose events have been collected.
constexpr uint64_t InitialSessionStateLimit = 25'000;
/// At the end of a log, the budget is checked once for this many open sessions.
constexpr size_t SessionsBetweenBudgetChecks = 64;
/// The factor by which the state limit grows each time the undecided sessions of a log are searched again.
constexpr uint64_t SessionStateLimitGrowth = 8;
/// The most unread fields of a log that are examined for holding a missing part of its events.
constexpr size_t MaxTrackedUnreadLogFields = 256;
/// The most values of an unread log field that are tested for fitting each missing part of an event.
constexpr int MaxSamplesPerUnreadLogField = 64;
/// If a value that a log omits has more possibilities than this, only a sample of them is tried.
constexpr uint64_t MaxEnumeratedUnloggedValues = 1 << 16;
/// The most steps without an input that `drive` follows after each input when it builds the model's Mealy machine.
constexpr size_t MaxStepsBetweenTestInputs = 256;
/// The most pairs of states that `drive` explores to find an input sequence that distinguishes two states.
constexpr size_t MaxPairsToDistinguishStates = 256;
/// The most searches for a distinguishing input sequence that `drive` makes to identify one state.
constexpr size_t MaxDistinguishingSearches = 32;
/// The most states that `drive` explores by unlogged steps to see whether the model accepts an input of a saved test.
constexpr size_t MaxStatesToAcceptSavedInput = 4096;

//===----------------------------------------------------------------------===//
// tools/tenon
//===----------------------------------------------------------------------===//

/// The limit on the states and component transitions of the graph in the HTML report of `follow` and `drive`. That page
/// is about runs, so it should not wait for a large graph.
constexpr uint64_t MaxLogPageGraphSize = 2000;
/// The work that saturation always gets for counting the states of a composition in `tenon lts`, before its allowance
/// per state found.
constexpr double LtsCountBaseSaturationWork = 50 * WorkPerMillisecond;
/// The further work units that saturation gets in `tenon lts` for each reachable state found, which is what explicit
/// composition would need.
constexpr double LtsCountSaturationWorkPerState = 200;
/// Under `ulimit`, there is at most one job for this many bytes of the limit, so that the threads' stacks and buffers
/// leave most memory to the search.
constexpr size_t MinReservableBytesPerJob = size_t(64) << 20;

} // namespace tenon::tuning

#endif // TENON_SUPPORT_TUNING_H
