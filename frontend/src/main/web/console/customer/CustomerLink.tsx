import paths from "../paths.json";
import { text } from "../text";
import { CustomerName } from "./CustomerName";

export const CustomerLink = ({ id }: { id: string }) => (
  <a href={`${paths.customers}/${id}`}>
    <CustomerName id={id} unknown={text.customer} />
  </a>
);
