import { apiPath } from "../../common/apiPath";
import { minuteOf } from "../timeInput";
import { Board } from "../Board";
import { Rows } from "../Rows";
import { text } from "../text";
import { Differences } from "./Differences";

const words = text.settings;

/** Who changed which setting, and when. */
export const SettingsHistoryPage = () => (
  <Board title={text.areas.settingsHistory}>
    <Rows
      title={words.changes}
      path={apiPath("/api/settings/changes", { size: 20 })}
      idOf={({ version }) => String(version)}
      none={words.noChanges}
      isPaged
      columns={[
        { title: text.at, cell: ({ at }) => minuteOf(at).replace("T", " ") },
        { title: words.changedBy, cell: ({ changedByName }) => changedByName },
        { title: words.section, cell: ({ section }) => words.sections[section] },
        { title: words.change, cell: (change) => <Differences of={change} /> },
      ]}
    />
  </Board>
);
