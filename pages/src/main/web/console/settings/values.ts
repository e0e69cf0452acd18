import type { Api } from "../../common/api";
import type { Fields } from "../../common/Field";

export type View = Api["SettingsView"];
export type Settings = Api["ShopSettings"];
export type SettingsChange = Api["SettingsChange"];
export type SectionName = SettingsChange["section"];

/**
 * Returns the text of the fields `name.ko` and `name.en`. If one of them is empty, the other one's
 * text is used for both languages.
 */
export function textOf(fields: Fields, name: string) {
  const [ko = "", en = ""] = [fields[`${name}.ko`]?.trim(), fields[`${name}.en`]?.trim()];
  return ko || en ? { ko: ko || en, en: en || ko } : undefined;
}

export const lastChangeOf = (view: View, section: SectionName) =>
  view.lastChanges.find((change) => change.section === section);
