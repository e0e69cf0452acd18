import { useEffect, useState } from "preact/hooks";
import type { FulfilmentTypes } from "../common/api";
import { url } from "../common/router";
import { useLoaded } from "../common/useLoaded";
import paths from "./paths.json";
import { areasIn, GROUPS, may, type Area, type Group } from "./staff";
import { text } from "./text";

/** The areas that have no tab, each with the area whose main button leads to it. */
const OPENED_FROM: Partial<Record<Area, Area>> = { newWine: "stock", customerImport: "customers" };

type Props = { current: Area | undefined };

const groupOf = (area: Area | undefined) => area && GROUPS.find((it) => areasIn(it).includes(area));

const tabsOf = (group: Group) => areasIn(group).filter((area) => may(area) && !OPENED_FROM[area]);

/**
 * Links to the first tab of each group that the user's role can use. A wide screen shows the menu
 * beside the page, and a narrow screen folds it behind a button.
 */
export function Menu({ current }: Props) {
  const location = url.use();
  const [isOpen, setOpen] = useState(false);
  useEffect(() => setOpen(false), [location]);
  return (
    <>
      <button
        class="button menu-button"
        type="button"
        aria-expanded={isOpen}
        aria-controls="menu"
        onClick={() => setOpen(!isOpen)}
      >
        {text.menu}
      </button>
      <nav class="menu" id="menu" aria-label={text.menu}>
        {GROUPS.filter((group) => tabsOf(group).length > 0).map((group) => (
          <a
            key={group}
            href={paths[tabsOf(group)[0]!]}
            aria-current={group === groupOf(current) || undefined}
          >
            {text.groups[group]}
          </a>
        ))}
      </nav>
    </>
  );
}

/** Links to the areas of the current group, if the user's role can use more than one. */
export function Tabs({ current }: Props) {
  const offered = useLoaded("/api/fulfilment").data;
  const group = groupOf(current);
  if (!current || !group) return null;
  const tabs = tabsOf(group).filter((area) => isOffered(area, offered));
  if (tabs.length < 2) return null;
  const marked = OPENED_FROM[current] ?? current;
  return (
    <nav class="page tabs" aria-label={text.tabs}>
      {tabs.map((area) => (
        <a key={area} href={paths[area]} aria-current={area === marked || undefined}>
          {text.areas[area]}
        </a>
      ))}
    </nav>
  );
}

const isOffered = (area: Area, offered: FulfilmentTypes | undefined) =>
  area === "pickup" ? offered?.pickup : area === "deliveries" ? offered?.delivery : true;
