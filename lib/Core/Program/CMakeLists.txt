tenon_add_library(Program OPTIMIZE 2 DEPENDS Support Types Code Lts Formats
  COLD ChosenMoves DecisiveReads ElementIntervals Features IntervalEvaluator IntervalFixpoint JointMonitor LinearForm
       OrderedSteps PartnerOrders Passes PlainArithmetic Power Printer SharedMemory TermPrinter TraceFormula)
