-- Messages are not converted, so none may be waiting.
select count(*) || ' messages are still in the outbox' from outbox having count(*) > 0
union all
select count(*) || ' dead letters have to be redriven or discarded'
from dead_letter where status = 'WAITING' having count(*) > 0
union all
select 'a database data loss has to be resolved' from database_rewind where resolved_at is null
