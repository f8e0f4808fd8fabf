tenon_add_library(Program OPTIMIZE 2 DEPENDS Support Sema Lts Formats
  COLD Clean DecisiveReads JointMonitor LinearForm Passes Power Printer TermPrinter TraceFormula)
