// Chooses the fields and values that make one object valid. kubernetes/examples/requirements.py defines the clauses and groups.
//
// The build puts the files of this folder at the start of assets/example.js. They do not use the DOM.
"use strict";
{
  /** Keeps the search short, whatever a schema's rules are. */
  const MAX_STEPS = 300;

  const valuesOf = (field) => field.requirements?.values ?? [];
  const groupsOf = (field) => field.requirements?.groups ?? [];
  const conditionsOf = (clause) => clause.conditions ?? [];

  /** Returns whether two fields of an object cannot both be set. */
  function areExclusive(first, second) {
    return first !== second && groupsOf(first).some((group) => groupsOf(second).includes(group));
  }

  /** The rules of one object. A choice maps the name of each field that is set to `{ value, isFixed, trigger }`. */
  class ObjectRules {
    #fields;
    #samples;
    #clauses;
    #steps = 0;

    /**
     * @param fields The fields of the object.
     * @param samples The fields that the example sets there, by name, with their values if those are scalars.
     * @param namesAbove The names on the way from the top to the object.
     * @param namesBelow The names on the way from the object to the selected field.
     */
    constructor(fields, samples, namesAbove, namesBelow) {
      this.#fields = new Map(fields.map((field) => [field.name, field]));
      this.#samples = samples;
      const clauses = fields.flatMap((field) => field.requirements?.clauses ?? []);
      const applies = ({ trigger, within }) => (!trigger || namesBelow.includes(trigger)) && (!within || namesAbove.includes(within));
      this.#clauses = clauses.filter(applies);
    }

    /** Returns a choice with the named fields and all that they need, and whether it is known to be enough. */
    complete(names) {
      const start = new Map(names.map((name) => [name, { value: this.#suggest(name) }]));
      const certain = this.#clauses.filter((clause) => !clause.needsUnknownFields);
      const attempts = [this.#clauses, certain, certain.filter((clause) => !clause.testsValues)];
      for (const clauses of attempts) {
        this.#steps = 0;
        const choice = this.#search(start, clauses);
        if (!choice) continue;
        const isOpen = (clause) => clause.needsUnknownFields && !this.#satisfies(choice, clause);
        return { choice, isComplete: !this.#clauses.some(isOpen) };
      }
      return { choice: start, isComplete: false };
    }

    /** Returns the names of the example's fields that cannot stand beside a choice. */
    listConflicts(choice) {
      const isPair = (names) => (clause) =>
        conditionsOf(clause).length === 2 &&
        conditionsOf(clause).every(({ field, value, negated }) => negated && value === undefined && names.includes(field));
      const excludes = (first, second) =>
        areExclusive(this.#fields.get(first), this.#fields.get(second)) || this.#clauses.some(isPair([first, second]));
      const others = [...this.#samples.keys()].filter((name) => !choice.has(name));
      return others.filter((other) => [...choice.keys()].some((name) => excludes(other, name)));
    }

    #suggest(name) {
      const field = this.#fields.get(name);
      return this.#samples.get(name) ?? field.default ?? valuesOf(field)[0];
    }

    #holds(choice, { field: name, value, negated = false }) {
      const fallback = this.#fields.get(name)?.default;
      const isSet = choice.has(name) || fallback !== undefined;
      const actual = choice.has(name) ? choice.get(name).value : fallback;
      return (value === undefined ? isSet : actual === value) !== negated;
    }

    #satisfies(choice, clause) {
      return conditionsOf(clause).some((condition) => this.#holds(choice, condition));
    }

    /** Repairs the broken clause that leaves the fewest options, and then the others. Returns null if none works. */
    #search(choice, clauses) {
      const broken = clauses.filter((clause) => !this.#satisfies(choice, clause));
      if (!broken.length) return choice;
      const [repairs] = broken.map((clause) => this.#listRepairs(choice, clause)).sort((a, b) => a.length - b.length);
      for (const repair of repairs) {
        const found = this.#steps++ < MAX_STEPS && this.#search(new Map([...choice, repair]), clauses);
        if (found) return found;
      }
      return null;
    }

    /** Returns the entries that would each satisfy a clause. New fields come first, starting with the example's. */
    #listRepairs(choice, clause) {
      const rank = ({ field, value }) => (value === undefined ? Number(!this.#samples.has(field)) : 2);
      const conditions = [...conditionsOf(clause)].sort((a, b) => rank(a) - rank(b));
      return conditions.flatMap(({ field: name, value, negated }) => {
        const field = this.#fields.get(name);
        const isExcluded = (other) => areExclusive(field, this.#fields.get(other));
        if (!field || choice.get(name)?.isFixed || [...choice.keys()].some(isExcluded)) return [];
        if (value === undefined) return negated ? [] : [[name, { value: this.#suggest(name), trigger: clause.trigger }]];
        const values = negated ? valuesOf(field).filter((each) => each !== value) : [value];
        return values.map((each) => [name, { value: each, isFixed: true }]);
      });
    }
  }

  window.apiglotExample = { ObjectRules };
}
