#include "core/features/crowd/model/person_fields.h"

#include "core/features/crowd/model/person.h"
#include "core/io/fields/fields.h"

namespace loom {

namespace {

void describeGivenAnswer(Fields& f, GivenAnswer& answer) {
    f.key("item", "name of the item").required().orWholeNumber().text(answer.item);
    f.key("label", "the chosen class; absent: the item was skipped").orWholeNumber().text(answer.label);
    f.key("seconds", "time from seeing the item to answering").required().seconds(answer.seconds);
}

}  // namespace

void describeNodePerson(Fields& f, InlineNode& node) {
    f.key("person", "makes the node a crowd worker of this kind, such as expert[pay=2]")
        .since(kWithPeople)
        .schema(R"({"type": "string"})")
        .registry(personRegistry)
        .spec(node.person);
}

Status checkNodePerson(const InlineNode& node) {
    if (!node.person) return Done{};
    if (node.cores != 1) return failureAt("person", "a person has one core, and '%1' has %2", {node.id, node.cores});
    const Result<Person> person = makePerson(node.id, *node.person);
    if (!person) return failureAt("person", person.error().cause);
    return Done{};
}

void describeYourAnswers(Fields& f, YourAnswers& answers) {
    f.key("yourAnswers", "the answers of the person of kind 'you', in order")
        .since(kWithPeople)
        .objects("givenAnswer", answers, describeGivenAnswer);
}

}  // namespace loom
