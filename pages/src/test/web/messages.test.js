import { IntlMessageFormat } from "intl-messageformat";
import { describe, expect, test } from "vitest";
import consoleLanguages from "../../../target/messages/consoleLanguages";
import ownNames from "../../../target/messages/languages";

const files = import.meta.glob("../../main/web/messages/*/*.json", {
  eager: true,
  import: "default",
});
const modules = import.meta.glob("../../../target/messages/*-*.ts", {
  eager: true,
  import: "default",
});

const flatten = (value, key) =>
  typeof value === "object"
    ? Object.entries(value).flatMap(([name, it]) => flatten(it, `${key}.${name}`))
    : [[key, value]];

/** Returns the messages of all files whose path matches, by keys such as `first.layout.skip`. */
const messagesIn = (all, pattern) =>
  new Map(
    Object.entries(all).flatMap(([path, content]) => {
      const part = path.match(pattern)?.[1];
      return part ? flatten(content, part).filter(([, message]) => message) : [];
    }),
  );

const written = (language) => messagesIn(files, `/${language}/(\\w+)\\.json`);
const english = written("en");

/** The console proposes one text for a mail to customers. */
const isForCustomers = (key) =>
  !key.startsWith("console.") || key === "console.announcement.proposal";

const parse = (message, language) =>
  new IntlMessageFormat(message, language, {}, { ignoreTag: true });

/** The types of FormatJS's elements. */
const [ARGUMENT, NUMBER, POUND] = [1, 2, 7];

/** The names of the values that a message prints, unlike those that only choose a variant. */
const printedIn = (elements, count) =>
  elements.flatMap(({ type, value, options = {} }) => {
    if (type === ARGUMENT || type === NUMBER) return value;
    if (type === POUND) return count;
    return Object.values(options).flatMap((option) => printedIn(option.value, value));
  });

/** Gives every placeholder the same value, except those in `others`. */
const values = (value, others = {}) =>
  new Proxy(others, { has: () => true, get: (_, name) => others[name] ?? value });

test("the console is in English, French and Korean", () => {
  expect(Object.keys(consoleLanguages)).toEqual(expect.arrayContaining(["en", "fr", "ko"]));
});

describe.each(Object.keys(ownNames))("the messages in %s", (language) => {
  const messages = [...written(language)];
  const compiled = messagesIn(modules, `/${language}-(\\w+)\\.ts`);
  const format = (key, given) => {
    const message = compiled.get(key);
    return typeof message === "string" ? message : message(given);
  };

  test("have every text that customers see", () => {
    const own = new Map(messages);

    expect([...english.keys()].filter((key) => isForCustomers(key) && !own.has(key))).toEqual([]);
  });

  test("have all of the console, and then it is offered, or nothing of it", () => {
    const forStaff = (keys) => [...keys].filter((key) => !isForCustomers(key)).sort();
    const hasConsole = language in consoleLanguages;
    const own = new Map(messages);

    expect(forStaff(own.keys())).toEqual(hasConsole ? forStaff(english.keys()) : []);
    expect(own.get("console.writtenIn")).toBe(hasConsole ? language : undefined);
  });

  test("have only keys that English has", () => {
    expect(messages.filter(([key]) => !english.has(key))).toEqual([]);
  });

  // A placeholder that English lacks already fails the build.
  test("print each value that English prints", () => {
    const mayDiffer = ["later.delivery.otherSpelling"];
    const lost = messages
      .filter(([key]) => english.has(key) && !mayDiffer.includes(key))
      .flatMap(([key, message]) => {
        const printed = printedIn(parse(message, language).getAst());
        return printedIn(parse(english.get(key), "en").getAst())
          .filter((name) => !printed.includes(name))
          .map((name) => `${key}: {${name}}`);
      });

    expect(lost).toEqual([]);
  });

  test("are compiled to what FormatJS makes of them", () => {
    const samples = [0, 1, 2, 3, 21, 50_000].flatMap((it) => [
      values(it),
      values(it, { pack: 1, country: "KR", currency: "KRW", isPaid: true }),
    ]);
    for (const [key, message] of messages) {
      const reference = parse(message, language);

      expect({ [key]: samples.map((it) => format(key, it)) }).toEqual({
        [key]: samples.map((it) => reference.format(it)),
      });
    }
  });

  test("say nothing of Korean money, law and providers in a shop abroad", () => {
    const korean =
      /korea|corée|19 ans|\bKR\b|\bwon\b|kakao|naver|turn 19|legally a minor|\d ?원|만 원|대한민국|한국|19세|법정대리인|카카오|네이버/i;
    const inFrance = values(2, { country: "FR", currency: "EUR" });
    const texts = messages
      .filter(([key]) => !key.startsWith("first.won."))
      .map(([key]) => format(key, inFrance));

    expect(texts).not.toEqual([]);
    expect(texts.filter((it) => korean.test(it))).toEqual([]);
  });

  // Durations are settings of the services, so a message gets them as a value.
  test("have no duration written into them", () => {
    const duration =
      /([2-9]|\d{2,}) ?(seconds|minutes|hours|days|secondes|heures|jours|초|분|시간)/;

    expect(messages.filter(([, message]) => duration.test(message))).toEqual([]);
  });
});
