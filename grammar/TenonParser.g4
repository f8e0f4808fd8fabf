// The grammar of FSP, of Tenon's components and of its goals.
//
// Sequences of operators are flat here; the AST builder resolves precedence, so that an operand costs two rules and
// not one rule for each level. What the grammar admits and the language does not (an index at a process's first
// definition, a chain of `->` in a formula) is refused by the builder, which can say more about it.

parser grammar TenonParser;

options { tokenVocab = TenonLexer; }

file : definitions+=definition* EOF ;

definition
  : given=Given?
    ( constDef=constDefinition
    | rangeDef=rangeDefinition
    | setDef=setDefinition
    | modelDef=modelDefinition
    | progressDef=progressDefinition
    | menuDef=menuDefinition
    | animationDef=animationDefinition
    | fluentDef=fluentDefinition
    | formulaDef=formulaDefinition
    | importDef=importDefinition
    | includeDef=includeDefinition
    | channelDef=channelDefinition
    | componentDef=componentDefinition
    | goalDef=goalDefinition
    | structDef=structDefinition
    | functionDef=functionDefinition
    | macroDef=macroDefinition
    | specDef=specDefinition
    | sharedDef=sharedDefinition
    | invariantDef=invariantDefinition
    | restrictionDef=restrictionDefinition
    | typedConstDef=typedConstDefinition
    | enumDef=enumDefinition
    | typeDef=typeDefinition
    ) ending=Semicolon?
  ;

//===-- Constants, ranges, sets -------------------------------------------===//

constDefinition : Const name=(Upper | Next | Until | WeakUntil) Equal value=additive ;

typedConstDefinition : TypedConst type=dataType items+=typedConstant (Comma items+=typedConstant)* ;

typedConstant : name=Lower Equal value=dataExpr ;

typeDefinition
  : Typedef
    ( (record=structDefinition | enumeration=enumDefinition) name=NewType
    | type=dataType items+=newType (Comma items+=newType)*
    )
    Semicolon
  ;

newType : name=NewType (LeftBracket sizes+=dataExpr RightBracket)* ;

enumDefinition : Enum name=Upper? LeftBrace items+=enumerator (Comma items+=enumerator)* Comma? RightBrace ;

enumerator : name=Lower (Equal value=expr)? ;

rangeDefinition : Range name=(Upper | Next | Until | WeakUntil) Equal low=additive DotDot high=additive ;

setDefinition : Set name=(Upper | Next | Until | WeakUntil) Equal value=braces ;

macroDefinition
  : Def name=(Upper | Next | Until | WeakUntil) LeftParen (formals+=Lower (Comma formals+=Lower)*)? RightParen
    Equal value=expr
  ;

//===-- Processes ---------------------------------------------------------===//

modelDefinition
  : deterministic=Deterministic? minimal=Minimal? compose=Compose? property=(Property | Observer)?
    (process=processDefinition | composite=compositeDefinition)
  ;

processDefinition
  : first=firstProcess (Comma others+=localProcess)*
    (Plus extension=set)? renaming=relabeling? hide=hiding? Dot
  ;

firstProcess
  : idle=Idle? name=(Upper | Next | Until | WeakUntil) params=parameters? accepting=At?
    (LeftBracket indices+=indexSpec RightBracket)* Equal content=body
  ;

localProcess
  : (idle=Idle mark=(Accept | Reject)? | mark=(Accept | Reject) idle=Idle?)?
    name=(Upper | Next | Until | WeakUntil) (Dot dotted+=Lower)* accepting=At?
    (LeftBracket indices+=indexSpec RightBracket)* Equal content=body
  ;

parameters : LeftParen items+=parameter (Comma items+=parameter)* RightParen ;

parameter : name=(Upper | Next | Until | WeakUntil) Equal value=expr ;

body
  : ref=reference
  | cond=conditional
  | options=choice
  ;

// An else that is followed by `if` continues the chain, so that a long chain is not deeply nested.
conditional
  : If conditions+=expr Then bodies+=body (Else If conditions+=expr Then bodies+=body)*
    (Else (otherwiseReference=reference | otherwiseChoice=choice))?
  ;

choice : LeftParen items+=alternative (Bar items+=alternative)* RightParen ;

alternative : (When guard=expr)? acts+=operation Arrow (acts+=operation Arrow)* content=body ;

// A constraint `[e]` is a label here.
operation
  : LeftBracket otherwise=Else RightBracket
  | target=label (op=Question place=label | op=(Bang | ColonEqual) value=dataExpr | CallMark args=dataArguments)?
  | Atomic atomic=block
  ;

reference
  : calls+=call* name=(Upper | Next | Until | WeakUntil) (LeftBracket indices+=dataExpr RightBracket)*
  ;

// After arguments, LTSA takes the next token for a `;` without looking at it.
call
  : name=(Upper | Next | Until | WeakUntil) (Semicolon | args=arguments separator=(Semicolon | Bar | Comma))
  ;

arguments : LeftParen items+=expr (Comma items+=expr)* RightParen ;

hiding : kind=(Backslash | At) labels=set ;

relabeling : Slash clauses=relabelClauses ;

relabelClauses : LeftBrace items+=relabelClause (Comma items+=relabelClause)* RightBrace ;

relabelClause
  : newLabel=label Slash oldLabel=label
  | Forall (LeftBracket indices+=indexSpec RightBracket)+ clauses=relabelClauses
  ;

//===-- Components with data ----------------------------------------------===//

channelDefinition
  : shared=Shared? Channel names+=label (Comma names+=label)* Colon type=dataType
    (traits+=channelTrait (Comma? traits+=channelTrait)*)? Semicolon
  ;

channelTrait : Buffer capacity=dataExpr | Lossy | Duplicating | Reordering ;

structDefinition
  : Struct name=(Upper | Next | Until | WeakUntil) LeftBrace
    ((members+=declaration Semicolon)* | records+=taggedRecord+) RightBrace
  ;

taggedRecord : tag=Tag LeftBrace (members+=declaration Semicolon)* RightBrace (Semicolon | Comma)? ;

sharedDefinition : Shared (declares=declaration | word=Mutex items+=declarator (Comma items+=declarator)*) Semicolon ;

functionDefinition : FunctionMark Operation? (type=dataType | Void) function=functionTail ;

componentDefinition
  : Component name=(Upper | Next | Until | WeakUntil)
    (listed=LeftParen (nothing=Void | params+=componentParameter (Comma params+=componentParameter)*)? RightParen)?
    open=LeftBrace items+=statement* close=RightBrace
    (Or crash=(Crash | Restart) Semicolon?)?
    ( Equal idle=Idle? content=body (Comma others+=localProcess)* (Plus extension=set)?
      (Or crash=(Crash | Restart) (Dot | Semicolon) | Dot (Or crash=(Crash | Restart) (Dot | Semicolon))?)
    )?
  ;

componentParameter : constant=parameter | variable=formal ;

dataType : base=dataBase optional=Optional? (LeftBracket sizes+=dataExpr RightBracket)* ;

dataBase
  : word=(IntType | RealType | BoolType)
  | word=BitsType LeftBracket width=dataExpr RightBracket
  | SetType Less member=dataType (Comma capacity=dataExpr)? SetEnd
  | name=(Upper | Next | Until | WeakUntil)
  | low=dataExpr DotDot high=dataExpr
  ;

declarator : name=Lower (LeftBracket sizes+=dataExpr RightBracket)* (Equal chain+=dataExpr)* ;

functionTail
  : name=Lower LeftParen (nothing=Void | items+=formal (Comma items+=formal)*)? RightParen
    (When LeftParen guard=dataExpr RightParen)? (content=block | Semicolon)
  ;

formal
  : readOnly=ReadOnly? type=dataType byReference=ByReference? (name=Lower (LeftBracket sizes+=dataExpr RightBracket)*)? ;

block : LeftBrace inner+=statement* RightBrace ;

statement
  : compound=block
  | Operation? (type=dataType | Void) function=functionTail
  | durable=Durable? readOnly=ReadOnly? declares=declaration Semicolon
  | If LeftParen conditions+=dataExpr RightParen inner+=statement
    (Else If LeftParen conditions+=dataExpr RightParen inner+=statement)* (Else otherwise=statement)?
  | kind=Atomic atomic=block
  | kind=StepWord name=Lower args=dataArguments? content=statement
  | kind=(Idle | Unfair | FairnessWord) content=statement
  | kind=(Choose | For) (LeftBracket indices+=indexSpec RightBracket)+ content=statement
  | kind=Synchronized (LeftParen lock=label RightParen content=statement | locked=block)
  | kind=(When | While) LeftParen condition=dataExpr RightParen content=statement
  | kind=Do content=statement While LeftParen condition=dataExpr RightParen Semicolon
  | kind=For LeftParen (declares=declaration | initial=simpleStatement)? Semicolon condition=dataExpr? Semicolon
    step=simpleStatement? RightParen content=statement
  | kind=Select LeftBrace branches+=selectBranch (Or branches+=selectBranch)* RightBrace
  | kind=Switch LeftParen value=dataExpr RightParen LeftBrace cases+=switchCase* RightBrace
  | kind=(Break | Continue | Accept) Semicolon
  | kind=Return value=dataExpr? Semicolon
  | kind=(Assume | Assert) LeftParen condition=dataExpr RightParen Semicolon
  | simple=simpleStatement Semicolon
  | kind=Semicolon
  ;

declaration : type=dataType items+=declarator (Comma items+=declarator)* ;

selectBranch : inner+=statement* ;

switchCase : (Case value=dataExpr | Default) colon=CaseColon inner+=statement* ;

spawnCall : Spawn name=Upper args=dataArguments? ;

simpleStatement
  : spawned=spawnCall
  | (op=Plus Plus | op=Minus Minus) target=label
  | target=label
    ( op=Question place=label
    | op=(Bang | ColonEqual) chain+=dataExpr
    | op=Equal chain+=dataExpr (Equal chain+=dataExpr)*
    | op=(Plus | Minus | Star | Slash | Percent | Ampersand | Bar | Caret | ShiftLeft | ShiftRight)
      (Equal chain+=dataExpr)+
    | op=Plus Plus
    | op=Minus Minus
    | op=Postfix
    | args=dataArguments
    )?
  ;

//===-- Composites --------------------------------------------------------===//

compositeDefinition
  : control=ControlWord?
    BarBar name=(Upper | Next | Until | WeakUntil) params=parameters? Equal content=compositeBody
    (priority=(ShiftRight | ShiftLeft) priorityLabels=set)? hide=hiding? use=specUse? Dot
  ;

compositeBody
  : If conditions+=expr Then bodies+=compositeBody (Else If conditions+=expr Then bodies+=compositeBody)*
    (Else otherwise=compositeOperand)?
  | single=compositeOperand
  ;

compositeOperand
  : Forall (LeftBracket indices+=indexSpec RightBracket)+ inner=compositeBody
  | (firstLabel=label (Colon | share=ColonColon (secondLabel=label Colon)?))?
    ( open=LeftParen (operands+=compositeBody (BarBar operands+=compositeBody)*)? RightParen
    | name=(Upper | Next | Until | WeakUntil) args=arguments?
    )
    renaming=relabeling?
  ;

//===-- Controllers -------------------------------------------------------===//

specUse : (Bang before=set)? Tilde LeftBrace name=(Upper | Next | Until | WeakUntil) RightBrace (Bar after=set)? ;

specDefinition : ControllerSpec name=(Upper | Next | Until | WeakUntil) Equal LeftBrace members+=specMember* RightBrace ;

specMember
  : word=NamesWord Equal LeftBrace
    (items+=(Upper | Next | Until | WeakUntil) (Comma items+=(Upper | Next | Until | WeakUntil))* Comma?)? RightBrace
  | word=LabelsWord Equal sets+=set (Backslash sets+=set)*
  | word=Lower (Equal (items+=Integer | LeftBrace items+=Integer Comma items+=Integer RightBrace))?
  ;

//===-- Properties of runs ------------------------------------------------===//

progressDefinition
  : Progress name=(Upper | Next | Until | WeakUntil) (LeftBracket indices+=indexSpec RightBracket)* Equal
    (If condition=label Then labels=label | labels=label)
  ;

fluentDefinition
  : Fluent name=(Upper | Next | Until | WeakUntil) (LeftBracket indices+=indexSpec RightBracket)* Equal
    ( Less starting=label Comma ending=label Greater (Initially initially=additive)?
    | LeftBracket condition=dataExpr RightBracket
    )
  ;

invariantDefinition : Invariant name=(Upper | Next | Until | WeakUntil) Equal condition=dataExpr Semicolon ;

restrictionDefinition : word=RestrictionWord condition=dataExpr Semicolon ;

formulaDefinition
  : kind=(Assert | Constraint | LtlProperty) name=(Upper | Next | Until | WeakUntil) params=parameters?
    Equal content=formula (Plus extension=set)?
  ;

formula : prefixes+=formulaPrefix* content=formulaAtom ;

formulaPrefix
  : op=(Bang | Next | Eventually | Always)
  | op=(Forall | Exists) (LeftBracket indices+=indexSpec RightBracket)+
  ;

formulaAtom
  : Rigid value=additive
  | name=Upper ((LeftBracket indices+=indexSpec RightBracket)* | args=arguments)
  | action=actionLabel
  | LeftParen operands+=formula
    (ops+=(BarBar | AmpAmp | Arrow | Iff | Until | WeakUntil) operands+=formula)* RightParen
  ;

//===-- Menus, animations, other files ------------------------------------===//

menuDefinition : Menu name=(Upper | Next | Until | WeakUntil) Equal labels=label ;

animationDefinition
  : Animation name=(Upper | Next | Until | WeakUntil) Equal path=String
    (Target target=(Upper | Next | Until | WeakUntil))?
    (Compose open=LeftBrace parts+=animationPart (BarBar parts+=animationPart)* RightBrace)?
    (Actions actions=relabelClauses)?
    (Controls controls=relabelClauses)?
  ;

animationPart : name=(Upper | Next | Until | WeakUntil) renaming=relabeling? ;

importDefinition : Import name=(Upper | Next | Until | WeakUntil) Equal path=String ;

includeDefinition
  : Include (path=String | Less library=(Lower | Upper | Next | Until | WeakUntil) Greater)
  ;

//===-- Goals -------------------------------------------------------------===//

goalDefinition
  : ( Check relation=(DeadlockFree | ErrorFree | StuckFree | RaceFree) subject=(Upper | Next | Until | WeakUntil)
      (Using how=method)?
    | Check subject=(Upper | Next | Until | WeakUntil)
      ( relation=Satisfies property=(Upper | Next | Until | WeakUntil)
        (Fair fairness=Lower (Using how=method)? | Using how=method (Fair fairness=Lower)?)?
      | relation=Reaches wanted=reachTarget (Using how=method)?
      | relation=(Refines | Simulates) property=(Upper | Next | Until | WeakUntil)
        (With LeftBrace mapping+=mappedVariable+ RightBrace)? (Using how=method)?
      )
    | Interface subject=(Upper | Next | Until | WeakUntil) For property=(Upper | Next | Until | WeakUntil)
      (Using how=method)?
    | Repair subject=(Upper | Next | Until | WeakUntil) In system=(Upper | Next | Until | WeakUntil)
      For property=(Upper | Next | Until | WeakUntil) (Using how=method)?
    | Contract subject=(Upper | Next | Until | WeakUntil) params=parameters?
      lists+=clauseList+ (Using how=method)?
    )
    (Every sizeName=(Upper | Next | Until | WeakUntil | Lower) (Equal leastSize=Integer DotDot lastSize=Integer?)?)?
    (Expect expectation=(Holds | Violated | Vacuous))? Semicolon
  ;

mappedVariable : (For (LeftBracket indices+=indexSpec RightBracket)+)? target=dataExpr Equal value=dataExpr Semicolon ;

clauseList : word=(Assumes | Guarantees | Follows) items+=clause (Comma items+=clause)* ;

clause
  : name=(Upper | Next | Until | WeakUntil) args=arguments?
  | LeftBracket condition=dataExpr RightBracket
  ;

reachTarget
  : LeftBracket condition=dataExpr RightBracket
  | name=(Upper | Next | Until | WeakUntil) (LeftBracket indices+=indexSpec RightBracket)*
  | action=actionLabel
  ;

method : parts+=Lower (parts+=Minus parts+=(Lower | Integer))* ;

//===-- Labels and sets ---------------------------------------------------===//

label : head=labelPart tail+=labelTail* ;

// The same after `'`: a rule of its own, since an expression may be followed by a label that starts with `[`, and
// this would make every index of every label a matter of long lookahead.
constantLabel : head=labelPart tail+=labelTail* ;

// In a formula an upper-case name is a fluent or an assert, not a set.
actionLabel : head=actionPart tail+=labelTail* ;

labelPart
  : name=Lower
  | sets+=set (Backslash sets+=set)*
  | LeftBracket index=indexSpec RightBracket
  ;

actionPart
  : name=Lower
  | listed=braces (Backslash sets+=set)*
  | LeftBracket index=indexSpec RightBracket
  ;

labelTail
  : Dot (name=Lower | sets+=set (Backslash sets+=set)* | LeftBracket index=indexSpec RightBracket)
  | LeftBracket index=indexSpec RightBracket
  ;

set
  : name=(Upper | Next | Until | WeakUntil)
  | listed=braces
  ;

braces : LeftBrace items+=label (Comma items+=label)* RightBrace ;

indexSpec
  : (tag=Tag? variable=Lower Colon)?
    ( listed=braces (Backslash minus+=set)*
    | low=dataExpr (DotDot high=dataExpr | (Backslash minus+=set)+)?
    )
    (If filter=dataExpr)?
  ;

//===-- Expressions -------------------------------------------------------===//

expr
  : operands+=operand
    ( ops+=( BarBar | AmpAmp | Bar | Caret | Ampersand | EqualEqual | NotEqual | Less | LessEqual | Greater
           | GreaterEqual | ShiftLeft | ShiftRight | Plus | Minus | Star | Slash | Percent )
      operands+=operand )*
    (Question whenTrue=expr Colon whenFalse=expr)?
  ;

// What may stand where nothing marks the end of the expression.
additive : operands+=operand (ops+=(Plus | Minus | Star | Slash | Percent) operands+=operand)* ;

operand
  : signs+=(Plus | Minus | Bang)?
    ( integer=Integer
    | macro=(Upper | Next | Until | WeakUntil) args=dataArguments
    | name=(Lower | Upper | Next | Until | WeakUntil)
    | LeftParen inner=dataExpr RightParen
    | Quote constant=constantLabel
    | Hash sizeOf=set
    | At LeftParen elementOf=set Comma position=expr RightParen
    )
  ;

// Expressions over variables of components. They end at a closing bracket, `..`, `->` or `;`, so that more can follow a
// name than above.
dataExpr
  : operands+=dataOperand
    ( ops+=( BarBar | AmpAmp | Bar | Caret | Ampersand | EqualEqual | NotEqual | Less | LessEqual | Greater
           | GreaterEqual | ShiftLeft | ShiftRight | Plus | Minus | Star | Slash | Percent | StarStar | In )
      operands+=dataOperand )*
    (Question whenTrue=dataExpr Colon whenFalse=dataExpr | implies=Implies consequence=dataExpr)?
  ;

dataOperand
  : signs+=(Plus | Minus | Bang | Tilde | ByReference)*
    ( integer=Integer
    | decimal=Decimal
    | tag=Tag? list=ListMark LeftBrace (items+=dataExpr (Comma items+=dataExpr)*)? RightBrace
    | SizeOf counted=dataOperand
    | name=(Lower | Upper | Next | Until | WeakUntil) steps+=pathStep* (args=dataArguments parts+=pathStep* | postfix=Postfix)?
      (Is tested=Lower)?
    | spawned=spawnCall
    | any=Any LeftParen domain=dataType RightParen
    | ( quantifier=(Forall | Exists | Count | Sum | Min | Max | Collect) (LeftBracket indices+=indexSpec RightBracket)+
        quantified=dataOperand
      | quantifier=First (LeftBracket indices+=indexSpec RightBracket)+
      )
      (Else otherwise+=dataOperand (ops+=(Plus | Minus | Star | Slash | Percent) otherwise+=dataOperand)*)?
    | LeftParen inner=dataExpr RightParen parts+=pathStep* (Is tested=Lower)?
    | Quote constant=constantLabel
    | Hash sizeOf=set
    | At LeftParen elementOf=set Comma position=expr RightParen
    )
  ;

pathStep
  : Dot name=(Lower | Upper | Next | Until | WeakUntil)
  | LeftBracket index=dataExpr (DotDot high=dataExpr)? RightBracket
  ;

dataArguments : LeftParen (items+=dataExpr (Comma items+=dataExpr)*)? RightParen ;
