import { Field } from "../../common/Field";

type Props = { label: string; hint: string; accept: string; onChoose: (file: File) => void };

/** Chooses a file. The same one can be chosen again after it was corrected. */
export const FileField = ({ onChoose, ...field }: Props) => (
  <Field
    {...field}
    type="file"
    onClick={({ currentTarget }) => (currentTarget.value = "")}
    onChange={({ currentTarget }) => {
      const file = currentTarget.files?.[0];
      if (file) onChoose(file);
    }}
  />
);
