//===- RaceList.cpp - The distinct races of a program ---------------------===//

#include "RaceList.h"

#include "TraceRecorder.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::seq::threads {

std::vector<SMLoc> RaceList::declarationsOf(PlaceId id, unsigned byteOfPlace, bool onlyCertain) const {
  const Program &program = machine.program;
  const Place &place = machine.places[id];
  const Object &object = machine.places.object(place.object);
  std::vector<SMLoc> declarations;
  if (object.variable != None) {
    for (SMRange declared : program.variables[object.variable].declarationRanges)
      declarations.push_back(declared.Start);
    declarations.push_back(program.variables[object.variable].range.Start);
  }
  int64_t byte = place.offset + byteOfPlace;
  for (TypeId type = object.layout; type != None && byte >= 0;) {
    const ObjectType &inner = program.types[program.innermostElementType(type)];
    if (inner.members.empty() || inner.isOpaque)
      break;
    byte %= inner.sizeInBytes;
    const auto &member =
        *std::prev(partition_point(inner.members, [&](const auto &one) { return one.byteOffset <= byte; }));
    // The byte may belong to something that the type does not list, such as a virtual base.
    if (onlyCertain &&
        (member.overlapsOtherMembers || byte - member.byteOffset >= program.types[member.type].sizeInBytes))
      break;
    declarations.push_back(member.range.Start);
    byte -= member.byteOffset;
    type = member.type;
  }
  return declarations;
}

bool RaceList::isIntended(const NextSteps::Race &race) {
  auto [entry, isNew] = isIntendedCache.try_emplace({race.place(), race.firstAccess.site, race.secondAccess.site});
  if (!isNew)
    return entry->second;
  if (!allowComments)
    allowComments.emplace(sources);
  auto isMarked = [&](SMLoc spot) {
    return allowComments->silences({Severity::Remark, {spot, spot}, "", {}, WarningNames[size_t(Warning::DataRace)]});
  };
  const Place &place = machine.places[race.place()];
  // An `allow` comment on a declaration counts only for a race on a variable. A heap block's type is a guess, so its
  // members may be wrong.
  bool isDeclaredSo = machine.places.object(place.object).variable != None &&
                      all_of(llvm::seq(std::max<unsigned>(place.size, 1)), [&](unsigned byte) {
                        return any_of(declarationsOf(race.place(), byte, /*onlyCertain=*/true), isMarked);
                      });
  entry->second = isDeclaredSo || isMarked(machine.code.instructions[race.firstAccess.site].range.Start) ||
                  isMarked(machine.code.instructions[race.secondAccess.site].range.Start);
  if (VarId variable = machine.places.object(machine.places[race.place()].object).variable; entry->second)
    objectsWithIntendedRaces.insert(variable == None ? "the heap"
                                                     : "`" + machine.program.variables[variable].name + "`");
  return entry->second;
}

bool RaceList::add(const NextSteps::Race &race) {
  bool isNew = false;
  for (Address site : {race.firstAccess.site, race.secondAccess.site}) {
    if (!seenAccesses.insert({race.place(), site}).second)
      continue;
    std::vector<SMLoc> declarations = declarationsOf(race.place());
    SourcePlace line = sourcePlaceOf(sources, machine.code.instructions[site].range);
    isNew |= listedSourceLines
                 .emplace(machine.places.object(machine.places[race.place()].object).family,
                          declarations.empty() ? nullptr : declarations.back().getPointer(),
                          line.file + ":" + std::to_string(line.line))
                 .second;
  }
  return isNew;
}

} // namespace tenon::seq::threads
