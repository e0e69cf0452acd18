import type { Api } from "../../common/api";

export type View = Api["SettingsView"];
export type Settings = Api["ShopSettings"];
export type SettingsChange = Api["SettingsChange"];
export type SectionName = SettingsChange["section"];

export const lastChangeOf = (view: View, section: SectionName) =>
  view.lastChanges.find((change) => change.section === section);
