-- Sets the state, the end and the items that the pool has in PostgreSQL.
local epoch, state, closes, writer, limit = ARGV[1], ARGV[2], ARGV[3], ARGV[4], tonumber(ARGV[5])
local current_state, current_epoch = unpack(redis.call('HMGET', POOL, 'state', 'epoch'))
if not current_state or current_state == 'REBUILDING' or current_epoch ~= epoch then
  return { 'NOT_READY' }
end
sync_items(6)
if current_state == 'CLOSED' then
  return { 'DONE', {} }
end
set('closes', closes)
return { 'DONE', sync_state(state, writer, limit) }
