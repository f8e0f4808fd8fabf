tenon_add_library(Search OPTIMIZE 2 DEPENDS Support Lts
  COLD Compositional CompositionalReducer CompositionalRuns Replay SymmetrySearch)
