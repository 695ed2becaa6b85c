// Any bytes as a table of people: an error that says something, or people who can be asked when they are there.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "core/features/crowd/model/person.h"
#include "core/features/crowd/workload/people_file.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string text(reinterpret_cast<const char*>(data), size);
    (void)loom::isPeopleFile(text);
    const loom::Result<loom::PeopleFile> file = loom::parsePeopleFile(text);
    if (file.ok() ? file->people.empty() : file.error().cause.empty()) std::abort();
    if (!file.ok()) return 0;
    for (const loom::NamedPerson& named : file->people) {
        const loom::Result<loom::Person> person = loom::makePerson(named.name, named.traits);
        if (!person.ok()) std::abort();
        const loom::PersonStay stay = loom::Attendance(person->hours, person->key, 1, {}).stayAt({});
        if (stay.to < stay.from) std::abort();
    }
    return 0;
}
