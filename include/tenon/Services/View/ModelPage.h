//===- tenon/Services/View/ModelPage.h - The data of a model's HTML page --===//

#ifndef TENON_SERVICES_VIEW_MODELPAGE_H
#define TENON_SERVICES_VIEW_MODELPAGE_H

#include "tenon/C/Check/ProgramCheck.h"
#include "tenon/C/Project/ProgramReader.h"
#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Repair/MutationRepair.h"
#include "tenon/Services/View/Page.h"
#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// The event at which a log fails.
struct RejectedEvent {
  size_t resultIndex = 0; ///< The index of the log's answer among the results.
  std::string file;
  uint64_t line = 0;
  std::string reason;
  std::vector<std::string> allowedEvents; ///< The events that the model allows in place of the rejected one.
  std::string blockingReason;             ///< A sentence on what in the model prevents the event.
  SourcePlace blockingStatement;          ///< The source position of the statement that prevents the event.
  /// The lines of the log around the event, starting at `firstLine`. May be empty.
  std::vector<std::string> surroundingLines = {};
  uint64_t firstLine = 0;
};

struct ModelPageOptions {
  /// The state limit for a transition system. A larger one is left out, and the page says so.
  uint64_t maxStates = DefaultMaxStates;
  /// The state limit for precomputed drawings, which take quadratic time. The browser lays out a larger automaton on
  /// demand.
  uint64_t maxDrawnStates = 400;
  /// The transition limit for each component. A system with data that exceeds it gets no state graph.
  uint64_t maxComponentTransitions = 2'000'000;
  /// Limits the total transitions in the page. Systems that do not fit are left out, the later ones first.
  uint64_t maxTransitions = 2'000'000;
  std::string system;      ///< If set, the page shows the default checks (those that need no goal) of this definition.
  bool withRepairs = true; ///< Whether the repair goals are carried out.
  RepairSettings repair;
  std::vector<RejectedEvent>
      rejections; ///< The events at which logs were rejected. Empty unless the results are about logs.
  /// The options for repairs of C programs, and for repair goals that ask for mutation.
  seq::MutationRepairOptions mutation;

  static constexpr uint64_t DefaultMaxStates = 100'000;
};

/// Carries out the repair goals of a model, and collects what a page shows: the `results` of Workspace::check()
/// as `tenon check --format=json` has them; each definition as an automaton; each composite with its
/// components; each counterexample with the states of all components after each step, replayed with
/// Runs/Animation.h; assumptions and interfaces as automata; repairs with their diffs.
///
/// `file` is the model's name. Returns nullopt after errors, which are in
/// the diagnostics. Anything that does not fit a limit is left out, and the page says why.
std::optional<Page> modelPage(Workspace &workspace, llvm::StringRef file, llvm::ArrayRef<Answer> results,
                              const ModelPageOptions &options);

/// Returns true if the answer's `property` is not one that a goal asked about, but the component that reached ERROR.
bool propertyNamesFailedComponent(const Answer &result, const Model &model);

struct ProgramPageOptions {
  seq::ProgramOptions check;
  seq::MutationRepairOptions mutation;
};

/// Like modelPage(), for a C program that the front end has analyzed. The page has the verdict, the run line by line
/// with its values, and the repairs by mutation if an execution fails.
Page programPage(seq::ProgramReader &reader, llvm::ArrayRef<std::string> files, const ProgramPageOptions &options,
                 const Budget &budget);

} // namespace tenon

#endif // TENON_SERVICES_VIEW_MODELPAGE_H
