// A table of people: a row for each, with name, kind and any parameter of a person. See
// resources/manual/explanations/crowd-workers.md.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/features/crowd/model/people_draw.h"

namespace loom {

struct PeopleFile {
    std::vector<NamedPerson> people;  // at least one; names differ, and makePerson() takes all traits
    Messages warnings;
};

// Whether the titles have a name and at least one trait or the kind, and nothing that only machines or their work have.
[[nodiscard]] bool isPeopleHeading(const std::vector<std::string>& titles);
// For content that is given as a platform: also true of a table that could as well be one of tasks, such as 'name,time'.
[[nodiscard]] bool mayBePeopleFile(std::string_view content);
// Decides by the start of the content. False for label sets, and for tables that could also be tables of tasks.
[[nodiscard]] bool isPeopleFile(std::string_view content);
// Errors name the line.
[[nodiscard]] Result<PeopleFile> parsePeopleFile(std::string_view content);
// Formats the people as CSV, with the columns that somebody has a value for.
[[nodiscard]] std::string formatPeople(const std::vector<NamedPerson>& people);

}  // namespace loom
