tenon_add_library(CLower OPTIMIZE g DEPENDS Support Code CRead)
