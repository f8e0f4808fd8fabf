//===- CertifyControllerTest.cpp - Wrong controllers are refused ----------===//

#include "tenon/Check/Goals/ControlCheck.h"

#include "Lower/LoweredText.h"

#include <gtest/gtest.h>

using namespace tenon;

TEST(CertifyController, NamesEachFlaw) {
  struct Case {
    std::string keyword, goal, controller, flaw;
  };
  // So many conditions are not made into one formula.
  std::string many = "liveness = {Done, Done, Done, Done, Done, Done, Done, Done, Done, Done, Done, Done}";
  const Case cases[] = {
      {"controller", "liveness = {Done}", "(go -> u -> K)", ""},
      {"controller", "liveness = {Done}", "(go -> u -> K | wait -> K)", "misses the goals"},
      {"controller", many, "(go -> u -> K | wait -> K)", "misses the goals"},
      {"controller", many + " assumption = {Done}", "(go -> u -> K | wait -> K)", ""},
      {"controller", many + " assumption = {Done} buchi = {Done}", "(wait -> K)", "misses the goals"},
      {"controller", "", "(bad -> K)", "ERROR"},
      {"controller", "", "(go -> back -> K)", "blocks"},
      {"controller", "", "(quit -> K)", "deadlock"},
      {"heuristic", "marking = {u}", "(go -> u -> K | wait -> K)", ""},
      {"heuristic", "marking = {u}", "(wait -> K)", "marked"},
      {"monolithicDirector", "marking = {quit}", "(quit -> STOP)", ""},
      {"monolithicDirector", "marking = {u}", "(quit -> STOP)", "marked"},
      {"monolithicDirector", "marking = {wait}", "(wait -> STOP)", "blocks"},
      {"monolithicDirector", "marking = {u} disturbances = {u}", "(go -> u -> K)", "blocks"},
  };
  for (const auto &[keyword, goal, controller, flaw] : cases) {
    test::LoweredText text((llvm::Twine("P = (go -> {u, back} -> P | wait -> P | bad -> ERROR | quit -> END).\n"
                                        "set Own = {go, back, wait, bad, quit} assert Done = u\n"
                                        "controllerSpec G = { controllable = Own ") +
                            goal + " }\n" + keyword + " ||C = P~{G}. K = " + controller + " + {Own, u}.")
                               .str());
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    std::string found = findControllerFlaw(**text.lowering->controlTask(text.model().composites.front()),
                                           *text.lts("K"), 1, text.budget);
    EXPECT_TRUE(flaw.empty() ? found.empty() : llvm::StringRef(found).contains(flaw)) << controller << ": " << found;
  }
}
