//===- ComponentModelTest.cpp - What Sema makes of components -------------===//

#include "ModelText.h"

#include "tenon/Front/Sema/Frontend.h"

#include <gtest/gtest.h>

#include <set>

namespace tenon::test {
namespace {

class Analyzed {
public:
  explicit Analyzed(llvm::StringRef text, const SemaOptions &options = {}) {
    if (frontend.parseText(text, "test.fsp"))
      model = frontend.analyze(options);
  }
  std::string messages() {
    std::string text;
    llvm::raw_string_ostream os(text);
    frontend.diagnosticEngine().print(os);
    return text;
  }
  std::string component(llvm::StringRef name) {
    const ComponentModel *found = model ? model->findComponent(name, {}) : nullptr;
    return found ? codeText(*found->checked, *model) : messages();
  }
  std::string system(llvm::StringRef name) {
    const SystemModel *found = model ? model->findSystem(name) : nullptr;
    return found ? systemText(*found, *model) : messages();
  }
  std::string observer(size_t goal) {
    if (!model || goal >= model->goals.size() || !model->goals[goal].observer)
      return messages();
    return observerText(*model->goals[goal].observer, *model);
  }

  Frontend frontend;
  const Model *model = nullptr;
};

constexpr const char *Password = R"(
channel read, enc, getEnc : int;
component Client {
  int pw, pw2;
  while (true) {
    read?pw;
    while (pw <= 999) read?pw;
    enc!pw;
    getEnc?pw2;
  }
}
component Server { int key; } = Wait,
  Wait = (enc?key -> Code),
  Code = (key := 2*key -> Reply),
  Reply = (getEnc!key -> Wait).
||Protocol = (Client || Server).
property Encrypts = Start,
  Start = (read -> Ready),
  Ready = (read -> Ready | enc -> Sent),
  Sent = (getEnc -> Check),
  Check = ([Client.pw == Client.pw2 || Server.key >= 2**64] -> ERROR | [else] -> Start).
check Protocol satisfies Encrypts;
)";

TEST(ComponentModel, CodeThatNeverRunsCountsForThePorts) {
  Analyzed analyzed("channel c[0..1], d : int;\n"
                    "component C { 0..1 i; go[i]; c[i]?i; if (false) { never; d!0; } accept; }\n");
  ASSERT_TRUE(analyzed.model) << analyzed.messages();
  const ComponentModel &component = analyzed.model->components.front();
  std::set<std::string> alphabet;
  for (LabelId label : component.alphabet)
    alphabet.insert(analyzed.model->labels->text(label).str());
  EXPECT_EQ(alphabet, (std::set<std::string>{"go.0", "go.1", "never"}));
  EXPECT_EQ(component.reads, (std::vector<uint32_t>{0, 1}));
  EXPECT_EQ(component.writes, std::vector<uint32_t>{2});
  EXPECT_TRUE(component.hasAccept);
}

TEST(ComponentModel, PropertiesAreBoundToTheSystem) {
  EXPECT_EQ(Analyzed(Password).observer(0), R"(property Encrypts read enc getEnc
component Encrypts {
  observed pw: int of leaf 0
  observed pw2: int of leaf 0
  observed key: int of leaf 1
  state 0 Start
    to 1 {
      action read
    }
  state 1 Ready
    to 1 {
      action read
    }
    to 2 {
      action enc
    }
  state 2 Sent
    to 3 {
      action getEnc
    }
  state 3 Check
    to ERROR {
      assume (pw == pw2) || (key >= 18446744073709551616)
    }
    to 0 {
      assume !((pw == pw2) || (key >= 18446744073709551616))
    }
}
)");
}

TEST(ComponentModel, SystemsAreFlattened) {
  Analyzed analyzed("channel c, d : int;\n"
                    "component P { int x; } = A, A = (c?x -> A).\n"
                    "component Q(N=1) { int x; } = A, A = (d!N -> A).\n"
                    "F = (go -> F).\n"
                    "||Inner = (P || {s, t}::Q || F) \\ {go}.\n"
                    "||Outer = (a:Inner || b[1..2]:P/{c/b[1].c} || P || P || Q(2)) @ {a}.\n");
  EXPECT_EQ(analyzed.system("Outer"), R"(system Outer
  a.P = P in 0 \ go of Inner : a @ a
  a.Q = Q in 0 :: s t \ go of Inner : a @ a
  a.F = F in 0 \ go of Inner : a @ a
  b[1] = P in 1 : b.1 / c/b.1.c @ a
  b[2] = P in 2 : b.2 / c/b.1.c @ a
  P = P in 3 @ a
  P#2 = P in 4 @ a
  Q = Q(2) in 5 @ a
)");
}

TEST(ComponentModel, ParametersCanBeOverridden) {
  SemaOptions options;
  options.overrides["N"] = "5";
  EXPECT_EQ(Analyzed("const N = 1\ncomponent C(M=2) { 0..N x = N; int y = M; a[M]; }", options).component("C"),
            R"(component C {
  own x: 0..5 = 5
  own y: int = 2
  action a[2]
}
)");
  SemaOptions parameter;
  parameter.overrides["M"] = "7";
  EXPECT_EQ(Analyzed("component C(M=2) { int y = M; a[M]; }", parameter).component("C"),
            R"(component C {
  own y: int = 7
  action a[7]
}
)");
}

/// Chains and names of names are followed without recursion, or refused.
TEST(ComponentModel, LongChainsAreRead) {
  std::string chain, aliases = "component C { } = S[0], S[i:0..5000] = if i < 5000 then S[i+1] else (a -> S[0]).";
  for (int i = 0; i < 5000; ++i)
    chain += "c?x -> x := x+1 -> a -> ";
  Analyzed analyzed("channel c : int; component C { int x; } = A, A = (" + chain + "A).");
  ASSERT_TRUE(analyzed.model) << analyzed.messages();
  EXPECT_EQ(analyzed.model->components[0].code->states.size(), 15000u);
  Analyzed refused(aliases);
  EXPECT_NE(refused.messages().find("other names of each other"), std::string::npos) << refused.messages();
}

} // namespace
} // namespace tenon::test
