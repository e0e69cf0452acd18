-- Redis is rebuilt from these tables, so open pools, waitlists and lots convert. A pool that is being
-- settled may still have decisions that only Redis knows.
select count(*) || ' sales or campaigns are still being settled'
from pool where state = 'CLOSED' having count(*) > 0
