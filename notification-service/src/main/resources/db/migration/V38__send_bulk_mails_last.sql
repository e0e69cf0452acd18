-- Mails that go to thousands of customers at once wait for all others. The lowest number is sent
-- first. The index stores the results of this function, so rebuild it if you change the function.
create function mail_priority(kind text) returns integer
    language sql immutable
    return case kind when 'ANNOUNCEMENT' then 2 when 'RELEASE_REMINDER' then 1 else 0 end;

drop index mail_due;
create index mail_due on mail (mail_priority(kind), due_at) where status in ('PENDING', 'SENDING');
