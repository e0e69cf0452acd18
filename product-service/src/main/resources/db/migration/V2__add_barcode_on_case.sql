-- Nothing shows whether an existing case has its own barcode, so the merchant has to confirm it.
alter table product add column barcode_on_case boolean;
