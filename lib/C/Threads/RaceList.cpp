//===- RaceList.cpp - The distinct races of a program ---------------------===//

#include "RaceList.h"

#include "TraceRecorder.h"

#include "tenon/C/Read/RoughTokens.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::seq::threads {

std::vector<RaceList::Declaration> RaceList::declarationsOf(PlaceId id, unsigned byteOfPlace) const {
  const Program &program = machine.program;
  const Place &place = machine.places[id];
  const Object &object = machine.places.object(place.object);
  std::vector<Declaration> declarations;
  if (object.variable != None) {
    for (SMRange declared : program.variables[object.variable].declared)
      declarations.push_back({declared.Start});
    declarations.push_back({program.variables[object.variable].range.Start});
  }
  int64_t byte = place.offset + byteOfPlace;
  for (TypeId type = object.layout; type != None && byte >= 0;) {
    const ObjectType &inner = program.types[program.innermost(type)];
    if (inner.members.empty() || inner.isOpaque)
      break;
    byte %= inner.bytes;
    const auto &member = *std::prev(partition_point(inner.members, [&](const auto &one) { return one.byte <= byte; }));
    declarations.push_back({member.range.Start, member.name});
    byte -= member.byte;
    type = member.type;
  }
  return declarations;
}

bool RaceList::names(const RacyAccess &access, StringRef member) const {
  SMLoc spot = machine.code.instructions[access.site].range.Start;
  unsigned buffer = spot.isValid() ? sources.FindBufferContainingLoc(spot) : 0;
  if (!buffer)
    return false;
  StringRef text = sources.getMemoryBuffer(buffer)->getBuffer();
  size_t position = spot.getPointer() - text.data();
  return is_contained(roughTokensOf(text.slice(text.rfind('\n', position) + 1, text.find('\n', position))), member);
}

bool RaceList::isIntended(const Outlook::Race &race) {
  auto [entry, isNew] = intended.try_emplace({race.place(), race.firstAccess.site, race.secondAccess.site});
  if (!isNew)
    return entry->second;
  if (!comments)
    comments.emplace(sources);
  auto isMarked = [&](SMLoc spot) {
    return comments->silences({Severity::Remark, {spot, spot}, "", {}, WarningNames[size_t(Warning::DataRace)]});
  };
  const Place &place = machine.places[race.place()];
  const Object &object = machine.places.object(place.object);
  // The type of a block is only a guess, so one of the accesses has to confirm that these bytes are the member.
  auto covers = [&](const Declaration &declared) {
    return isMarked(declared.spot) && (object.variable != None || names(race.firstAccess, declared.member) ||
                                       names(race.secondAccess, declared.member));
  };
  bool isDeclaredSo = !object.hasOtherTypes && all_of(llvm::seq(std::max<unsigned>(place.size, 1)), [&](unsigned byte) {
    return any_of(declarationsOf(race.place(), byte), covers);
  });
  entry->second = isDeclaredSo || isMarked(machine.code.instructions[race.firstAccess.site].range.Start) ||
                  isMarked(machine.code.instructions[race.secondAccess.site].range.Start);
  if (VarId variable = object.variable; entry->second)
    intendedObjects.insert(variable == None ? "the heap" : "`" + machine.program.variables[variable].name + "`");
  return entry->second;
}

bool RaceList::add(const Outlook::Race &race) {
  bool isNew = false;
  for (Address site : {race.firstAccess.site, race.secondAccess.site}) {
    if (!seen.insert({race.place(), site}).second)
      continue;
    std::vector<Declaration> declarations = declarationsOf(race.place());
    SourcePlace line = sourcePlaceOf(sources, machine.code.instructions[site].range);
    isNew |= listed
                 .emplace(machine.places.object(machine.places[race.place()].object).family,
                          declarations.empty() ? nullptr : declarations.back().spot.getPointer(),
                          line.file + ":" + std::to_string(line.line))
                 .second;
  }
  return isNew;
}

} // namespace tenon::seq::threads
