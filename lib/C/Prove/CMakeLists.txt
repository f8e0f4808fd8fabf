tenon_add_library(CProve OPTIMIZE g DEPENDS Support Passes Program Solver Lower Goals Provers CRead CRun CLower)
