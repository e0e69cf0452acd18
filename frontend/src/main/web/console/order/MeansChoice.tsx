import type { Api } from "../../common/api";
import { text } from "../text";

export type Means = Api["MoneyEntry"]["means"];

export const MeansChoice = ({ initial }: { initial?: Means | undefined }) => (
  <fieldset class="row">
    <legend>{text.offline.paidWith}</legend>
    {Object.entries(text.offline.means).map(([means, label]) => (
      <label class="check" key={means}>
        <input
          type="radio"
          name="means"
          value={means}
          defaultChecked={means === initial}
          required
        />
        <span>{label}</span>
      </label>
    ))}
  </fieldset>
);
