//===- ViewsEngine.cpp - Views for one large N ----------------------------===//

#include "tenon/Engines/Parameterized/ViewsEngine.h"

#include "tenon/Engines/Parameterized/SizeProver.h"
#include "tenon/Front/Sema/Overrides.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Returns the model's constants that may be the number of replicated threads or processes, with their values, greatest
/// first.
static std::vector<Sizes> likelyThreadCountConstants(const Task &task, bool isInSchedule) {
  size_t parts = task.programs ? task.programs->components.size() : task.network->components.size();
  std::vector<Sizes> likely;
  for (const auto &[name, value] : task.lowering->theModel().source.constants)
    if (value.isNumber() && value.number() >= (isInSchedule ? tuning::MinThreadsForViewsEngine : 1) &&
        size_t(value.number()) <= parts + 1)
      likely.push_back({name.str(), value.number()});
  std::ranges::sort(likely, {}, [](const Sizes &one) { return std::pair(-one.from, StringRef(one.constant)); });
  likely.resize(std::min(likely.size(), tuning::MaxThreadCountConstants));
  return likely;
}

namespace {

struct PropertyProof {
  SizeProver prover;
  std::shared_ptr<const ViewProof> proof;
};

} // namespace

static Expected<PropertyProof> proveFromSize(const Task &task, const Sizes &sizes, StringRef property,
                                             const Budget &budget) {
  // Use a separate thread, because a scheduled engine's stack is too small for analyzing a model.
  std::variant<SizeProver, ParametricObstacle> made = ParametricObstacle();
  auto make = [&] {
    made = SizeProver::make(task.lowering->theModel(), task.lowering->theDiagnostics().sourceManager(), sizes.constant,
                            task.question->system, property, budget);
  };
  if (!threadWithLargeStack(make))
    make();
  if (const auto *obstacle = std::get_if<ParametricObstacle>(&made))
    return problem(obstacle->reasonText);

  const SizeProver &prover = std::get<SizeProver>(made);
  std::string why = "there are too many views";
  for (unsigned members = 1; members <= tuning::MaxThreadsPerViewInEngine; ++members) {
    // If a certificate is wanted, prove the property from a small N on, since certifying explores the states for the
    // proof's two least values of N.
    int64_t leastSize = task.wantsCertification() ? std::min<int64_t>(sizes.from, members + 1) : sizes.from;
    ViewProofAttempt attempt = prover.tryProof(members, leastSize, budget);
    if (attempt.outcome == ViewProofAttempt::Outcome::OutOfBudget)
      break;
    if (attempt.leastSize > sizes.from)
      return problem(sizes.constant + " is too small for a proof");
    if (attempt.outcome == ViewProofAttempt::Outcome::Proved)
      return PropertyProof{prover, attempt.proof};
    why = attempt.failureCause.reasonText;
  }
  return problem(why);
}

/// Proves each property in SafetyAim::impliedByProperties, which together imply the task's goal. Each proof also rules
/// out ERROR.
static Expected<std::vector<PropertyProof>> proveAllFromSize(const Task &task, const Sizes &sizes,
                                                             const Budget &budget) {
  if (!isSameValueOverrideHarmless(task.lowering->theModel(), sizes.constant))
    return problem("a parameter is also named " + sizes.constant);
  std::vector<PropertyProof> proofs;
  const std::vector<std::string> &properties = *task.safetyAim().impliedByProperties;
  for (const std::string &property : properties.empty() ? std::vector{std::string()} : properties) {
    Expected<PropertyProof> proof = proveFromSize(task, sizes, property, budget);
    if (!proof)
      return proof.takeError();
    proofs.push_back(std::move(*proof));
  }
  return proofs;
}

static Finding findingOfProofs(const Task &task, const Sizes &sizes, std::vector<PropertyProof> proofs) {
  Finding finding{.result = SafetySearch()};
  if (task.programs) {
    auto &evidence = finding.result.emplace<ProgramEvidence>();
    evidence.verdict = Verdict::Holds;
    evidence.prover = ViewsMethod;
    evidence.reason = "also for every larger " + sizes.constant;
  }
  if (task.wantsCertification())
    finding.certificate = [proofs = std::move(proofs)](const Budget &limits) -> std::optional<bool> {
      for (const PropertyProof &one : proofs)
        if (std::optional<bool> isRight = one.prover.certify(*one.proof, limits); isRight != true)
          return isRight;
      return true;
    };
  return finding;
}

namespace {

class ViewsEngine : public Engine {
public:
  explicit ViewsEngine(Input form)
      : Engine(form == Input::Network ? StringRef(ViewsMethod) : StringRef(),
               "look at a few of N equal threads at a time; this only proves safety", form) {}

  StringRef displayName() const override { return ViewsMethod; }
  bool alsoReadsPrograms() const override { return true; }
  /// SizeProver::make() reads the model's source, and reports unsupported features by itself.
  FeatureSet features(const Task &) const override { return FeaturesOfSteps; }

  std::string obstacle(const Task &task) const override {
    const auto *aim = std::get_if<SafetyAim>(&task.aim);
    if (!aim || aim->wantDeadlock || !aim->impliedByProperties)
      return "the question is not about ERROR, an invariant or a safety property";
    if (!task.lowering->theModel().analyzeAgain)
      return "one size is to be searched";
    if (task.question->semantics.constraintSemantics != ConstraintReading::Urgent)
      return "constraints are interleaved";
    return likelyThreadCountConstants(task, /*isInSchedule=*/false).empty()
               ? "no constant gives the number of threads or copies"
               : "";
  }

  std::string obstacleInSchedule(const Task &task) const override {
    if ((input == Input::Programs) != (task.programs != nullptr))
      return "it reads another form of system";
    if (std::string why = obstacle(task); !why.empty())
      return why;
    if (task.network && none_of(task.network->components, [](const Component &one) { return one.lts->hasError(); }))
      return "no component has ERROR";
    return likelyThreadCountConstants(task, /*isInSchedule=*/true).empty()
               ? "no constant gives a large number of threads or copies"
               : "";
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    // Use a low work limit if other engines are running, since most proofs are found quickly.
    Budget own;
    own.inherit(budget);
    own.limitWork(task.isSecondaryEngine() ? tuning::MaxViewsEngineWorkInSchedule : tuning::MaxViewsEngineWork);
    std::vector<std::string> reasons;
    for (const Sizes &sizes : likelyThreadCountConstants(task, task.isSecondaryEngine())) {
      Expected<std::vector<PropertyProof>> proofs = proveAllFromSize(task, sizes, own);
      if (proofs)
        return findingOfProofs(task, sizes, std::move(*proofs));
      reasons.push_back(toString(proofs.takeError()));
      if (own.exceeded() != Budget::Limit::None)
        break;
    }
    return problem(reasons.front());
  }
};

} // namespace

std::unique_ptr<Engine> viewsEngine(Engine::Input input) {
  return std::make_unique<ViewsEngine>(input);
}

} // namespace tenon
