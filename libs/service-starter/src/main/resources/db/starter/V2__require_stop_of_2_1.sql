-- Version 2.1 lets stock holds expire, and exchanges messages about that, so it cannot run beside this
-- version. The libraries are migrated first, so a refusal leaves the database unchanged.
do $$
declare
    latest timestamptz := (select max(written_at) from database_heartbeat);
begin
    -- A running instance writes a heartbeat every second. One that has just stopped writes no further one.
    if latest > now() - interval '10 seconds' then
        perform pg_sleep(3);
        if (select max(written_at) from database_heartbeat) > latest then
            raise exception 'An earlier version is still running. This upgrade needs a stop: stop all services, then start the new version';
        end if;
    end if;
end $$;

insert into version_guard (migration, description, query)
values ('V2__require_stop_of_2_1.sql', 'the format of version 2.2', 'select');

-- These messages have no consumer any more. order-service's migration grants the time that they are about.
delete from outbox where type in ('ExtendHold', 'HoldExtended', 'HoldNotExtended');

update outbox set type = 'CustomerNotified' where type = 'WinnerNotified';
