-- Starts a rebuild with a new epoch; restore.lua, restore_lots.lua and finish.lua follow. The entry queue is
-- kept, because only Redis has it. The counters of admissions are deleted: PostgreSQL counts them again.
local next_due, last_turn = field('nextDue') or 0, field('lastTurn') or 0
redis.call('DEL', PEOPLE, WAITLIST, ENTRIES, ENDED, RESULTS, LOTS, LOT_ARRIVALS, POOL)
for _, name in ipairs(redis.call('HKEYS', SECONDS)) do
  if string.match(name, ':admitted$') then
    redis.call('HDEL', SECONDS, name)
  end
end
redis.call('XGROUP', 'CREATE', ENTRIES, GROUP, '0', 'MKSTREAM')
redis.call('HSET', POOL, 'state', 'REBUILDING', 'since', string.format('%.0f', now),
    'run', current_run(), 'nextDue', next_due, 'lastTurn', last_turn, unpack(ARGV))
return {}
