import { expect, test } from "vitest";
import type { Wine } from "../../main/web/common/api";
import { openPage } from "./page";

const wine = {
  name: "Almaviva",
  nameKo: "알마비바",
  vintage: 2020,
  lwin: "10123452020",
  sku: "ALM-20",
  tastingNote: "Cassis",
  tastingNoteKo: "카시스",
  sugars: 0.2,
  scores: [{ critic: "Decanter", score: 97 }],
} as unknown as Wine;

async function next(of: Wine) {
  openPage({ languages: ["en", "ko"] });
  const { nextVintageOf } = await import("../../main/web/console/stock/nextVintage");
  return nextVintageOf(of);
}

test("the next vintage keeps the wine, and loses what was true of one vintage", async () => {
  expect(await next(wine)).toEqual({
    name: "Almaviva",
    nameKo: "알마비바",
    vintage: 2021,
    lwin: "1012345",
    sku: null,
    tastingNote: null,
    tastingNoteKo: null,
    sugars: null,
    scores: [],
  });
});

test("a wine without a vintage gets none", async () => {
  expect((await next({ ...wine, vintage: null })).vintage).toBeNull();
});
