-- A test holds this lock to pause the conversion.
select pg_advisory_xact_lock(1);
update bottle set timeout = current_setting('statement_timeout');
