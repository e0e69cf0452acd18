-- Copies the subscriptions, reminders and announcements of notification-service from format 1.

insert into restock (product_id, version, title, available, at)
select product_id, version, title, available, at from format_1.restock;

insert into restock_subscription (product_id, customer_id, state, ordered_at, since, emails)
select product_id, customer_id, state, ordered_at, since, mails from format_1.restock_subscription;

insert into tracked_release (id, name, product_ids, last_opening, openings)
select id, name, product_ids, last_opening, openings from format_1.watched_release;

insert into release_reminder (release_id, customer_id, since, grade, openings)
select release_id, customer_id, since, grade, openings from format_1.release_reminder;

insert into expected_peak (release_id, customers, ends_at)
select release_id, customers, ends_at from format_1.expected_rush;

insert into announcement (id, draft, status, send_at, stop_reason, due_at, content,
                          written_until, all_written, recipients, sent, waiting, changed_by)
select id, format_1.renamed(draft, 'eventId', 'saleId'), status, send_at, stop_reason, due_at, content,
       written_until, all_written, recipients, sent, waiting, changed_by
from format_1.announcement;

insert into announced_sale (id, content, moves, checked)
select id, content, moves, checked from format_1.announced_sale;
