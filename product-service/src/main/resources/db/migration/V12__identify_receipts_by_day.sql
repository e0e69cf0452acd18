-- The key becomes a report's reference without its time, as ReceiptKey writes it, so that a row is
-- found whether it comes with a time, a date or neither.
update stock_report
set receipt_key = regexp_replace(regexp_replace(reference, ' \d{4}-\d\d-\d\dT[0-9:.]+Z$', ''),
                                 '^0*(\d+)(?:[.,]00?)?$', '\1')
where kind = 'DIFFERENCES' and not starts_with(reference, 'day/');
