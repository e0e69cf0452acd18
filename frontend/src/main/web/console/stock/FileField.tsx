import { Field } from "../../common/Field";

type Props = {
  label: string;
  hint: string;
  accept: string;
  multiple?: boolean;
  onChoose: (...files: [File, ...File[]]) => void;
};

/** Chooses a file, or with `multiple` several. The same one can be chosen again after it was corrected. */
export const FileField = ({ onChoose, ...field }: Props) => (
  <Field
    {...field}
    type="file"
    onClick={({ currentTarget }) => (currentTarget.value = "")}
    onChange={({ currentTarget }) => {
      const [file, ...more] = currentTarget.files ?? [];
      if (file) onChoose(file, ...more);
    }}
  />
);
