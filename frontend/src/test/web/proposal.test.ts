import { expect, test } from "vitest";
import type { Wine } from "../../main/web/common/api";
import type { Language } from "../../main/web/common/language";
import { openPage } from "./page";

async function proposal(languages: Language[], saleName: string, wine: Partial<Wine>) {
  openPage({ languages });
  const { proposalFor } = await import("../../main/web/console/announcement/proposal");
  return proposalFor(saleName, wine as Wine);
}

test("an announcement is proposed in each language of the shop, and in no other", async () => {
  const { subject, message } = await proposal(["fr", "en"], "Primeurs", { title: "Chablis 2022" });

  expect(subject).toEqual({ fr: "Primeurs", en: "Primeurs", ko: "" });
  expect(message).toEqual({
    fr: expect.stringContaining("bouteilles"),
    en: expect.stringContaining("bottles"),
    ko: "",
  });
});

test("the subject of a sale that is named after its wine is translated, and keeps the vintage", async () => {
  const title = `Domaine ${"Chambolle-Musigny ".repeat(6)}Les Merles 2022`;

  const { subject } = await proposal(["ko", "en"], title, { title, titleKo: "레 메를 2022" });

  expect(subject.ko).toBe("레 메를 2022");
  expect(subject.en).toMatch(/^Domaine .*Musigny … .*Les Merles 2022$/);
  expect(subject.en.length).toBeLessThanOrEqual(100);
});
