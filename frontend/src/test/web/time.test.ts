import { expect, test, vi } from "vitest";
import { openPage } from "./page";

const clock = () => import("../../main/web/common/clock");
const format = () => import("../../main/web/common/format");

test("each response narrows the estimate of the server's time", async () => {
  const { now, observe } = await clock();
  vi.setSystemTime(10_000);
  expect(now()).toBe(10_000);

  observe(61_000, 1, 2_000);
  expect(now()).toBe(70_000);

  observe(63_600, 3_001, 3_200);
  expect(now()).toBe(70_500);

  observe(65_000, 4_001, 9_000);
  expect(now()).toBe(70_500);
});

test("the estimate starts again after a clock was adjusted", async () => {
  const { now, observe } = await clock();
  vi.setSystemTime(10_000);
  observe(61_000, 1, 2_000);

  observe(3_100, 3_001, 3_200);

  expect(now()).toBe(10_000);
});

test("a deadline names its day unless that is today in the shop's zone", async () => {
  const { deadline } = await format();
  vi.setSystemTime("2026-12-03T14:00:00Z");

  expect(deadline("2026-12-03T14:59:00Z")).toBe("23:59");
  expect(deadline("2026-12-03T15:00:00Z")).toMatch(/^Friday,? 4 December, 00:00$/);
});

test("a reader in another zone gets the shop's day and zone with a deadline", async () => {
  vi.stubEnv("TZ", "UTC");
  const { deadline, seconds } = await format();
  vi.setSystemTime("2026-12-03T14:00:00Z");

  expect(deadline("2026-12-03T15:00:00Z")).toMatch(/^Friday,? 4 December, 00:00 GMT\+9$/);
  expect(seconds("2026-12-03T14:59:01Z")).toBe("23:59:01 GMT+9");
});

test.each([
  ["Europe/Berlin", "en", "13:00", "14:00"],
  ["Europe/London", "en", "13:00 CET", "14:00 CEST"],
  ["Africa/Lagos", "fr", "13:00", "14:00 UTC+2"],
  ["Asia/Seoul", "ko", "13:00 GMT+1", "14:00 GMT+2"],
])(
  "a Paris time names its zone when clocks in %s differ",
  async (reader, language, winter, summer) => {
    vi.stubEnv("TZ", reader);
    openPage({ zone: "Europe/Paris" }, language);
    const { time } = await format();

    expect(time("2027-01-15T12:00:00Z")).toBe(winter);
    expect(time("2027-07-15T12:00:00Z")).toBe(summer);
  },
);

test.each([
  ["en", "1 February, 14:01", "21 February, 14:01"],
  ["fr", "1er février à 14:01", "21 février à 14:01"],
  ["ko", "2월 1일 14:01", "2월 21일 14:01"],
])("a day and a time are written as %s writes them", async (language, first, other) => {
  openPage({}, language);
  const { day, dayAndTime } = await format();

  expect(dayAndTime("2027-02-01T05:01:00Z", day)).toBe(first);
  expect(dayAndTime("2027-02-21T05:01:00Z", day)).toBe(other);
});

test.each([
  ["PT59S", "59 seconds"],
  ["PT1M59S", "1 minute"],
  ["PT1H30M", "90 minutes"],
  ["PT71H59M", "71 hours"],
  ["PT72H", "3 days"],
])("the duration %s is shown as %s", async (iso, shown) => {
  const { duration, secondsOf } = await format();

  expect(duration(secondsOf(iso))).toBe(shown);
});

test.each([
  ["Australia/Sydney", "2027-10-02T19:00", "2027-10-02T09:00", "2027-10-02T19:00"],
  ["America/New_York", "2027-03-14T04:00", "2027-03-14T08:00", "2027-03-14T04:00"],
  ["Europe/Paris", "2027-03-28T02:30", "2027-03-28T01:30", "2027-03-28T03:30"],
  ["Europe/Paris", "2027-10-31T02:30", "2027-10-31T00:30", "2027-10-31T02:30"],
])("a typed time is right near a change of the clocks: %s %s", async (zone, typed, utc, shown) => {
  openPage({ zone });
  const { instantOf, minuteOf } = await import("../../main/web/console/timeInput");

  expect(instantOf(typed)).toBe(`${utc}:00.000Z`);
  expect(minuteOf(instantOf(typed))).toBe(shown);
});
