import type { Api } from "../../common/api";
import type { text } from "../text";
import bounds from "./bounds.json";

export type View = Api["SettingsView"];
export type Settings = Api["ShopSettings"];
export type SettingsChange = Api["SettingsChange"];
export type SectionName = SettingsChange["section"];

export const lastChangeOf = (view: View, section: SectionName) =>
  view.lastChanges.find((change) => change.section === section);

/** The kind of a field, and its least and greatest value or length. Durations are in seconds. */
export type Bounds = { kind: string; min?: number; max?: number };

/** The name of a field that the API takes and that has a label. */
export type SettingName<S extends SectionName> = keyof (typeof bounds)[S] &
  keyof (typeof text.settings.fields)[S] &
  string;

/** Returns the bounds of a section's fields, as the API's description states them. */
export const boundsOf = (section: SectionName): Record<string, Bounds> => bounds[section];
