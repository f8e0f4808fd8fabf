//===- EngineAnswer.cpp - What engines say --------------------------------===//

#include "EngineAnswer.h"

#include "tenon/Core/Program/TermTransfer.h"
#include "tenon/Support/Parcel.h"

using namespace llvm;

namespace tenon {

namespace {

/// An answer without pointers into a TermContext.
struct PackedAnswer {
  EngineAnswer plain;                                   ///< Its lemmas are not carried.
  std::vector<std::vector<size_t>> boundVariables = {}; ///< How many each lemma of each node has.
  std::string terms = {}; ///< The variables and the condition of each lemma, as a TermWriter has written them.
};

void serializeMembers(Parcel &parcel, PackedAnswer &packed) {
  EngineAnswer &plain = packed.plain;
  parcel.serialize(plain.verdict, plain.reason, plain.wasInterrupted, plain.limit, plain.controlStates, plain.trace,
                   plain.stateSetCount, plain.depth, packed.boundVariables, packed.terms);
}

} // namespace

std::string EngineAnswer::pack() const {
  PackedAnswer packed{*this};
  raw_string_ostream os(packed.terms);
  TermWriter writer(os);
  for (const std::vector<Lemma> &list : lemmas) {
    std::vector<size_t> &counts = packed.boundVariables.emplace_back();
    for (const Lemma &lemma : list) {
      counts.push_back(lemma.forAll.size());
      for (Term variable : lemma.forAll)
        writer.write(variable);
      writer.write(lemma.condition);
    }
  }
  return packParcel(std::move(packed));
}

std::optional<EngineAnswer> EngineAnswer::unpack(TermContext &terms, StringRef bytes) {
  std::optional<PackedAnswer> packed = unpackParcel<PackedAnswer>(bytes);
  if (!packed)
    return std::nullopt;
  EngineAnswer answer = std::move(packed->plain);
  TermReader reader(terms, packed->terms);
  for (const std::vector<size_t> &counts : packed->boundVariables) {
    std::vector<Lemma> &list = answer.lemmas.emplace_back();
    for (size_t count : counts) {
      Lemma &lemma = list.emplace_back();
      while (lemma.forAll.size() < count)
        lemma.forAll.push_back(reader.term());
      lemma.condition = reader.term();
    }
  }
  if (!reader.isGood())
    return std::nullopt;
  return answer;
}

} // namespace tenon
