-- Sets the state, the quantity and the end that the pool has in PostgreSQL.
local epoch, state, quantity, closes, writer, limit =
    ARGV[1], ARGV[2], tonumber(ARGV[3]), ARGV[4], ARGV[5], tonumber(ARGV[6])
local current_state, current_epoch = unpack(redis.call('HMGET', POOL, 'state', 'epoch'))
if not current_state or current_state == 'REBUILDING' or current_epoch ~= epoch then
  return { 'NOT_READY' }
end
if current_state == 'CLOSED' then
  return { 'DONE', {} }
end
-- After a pool has shrunk, `free` is negative until Redis has ended the admissions that PostgreSQL has
-- released or refused.
local more = quantity - number('quantity')
if more ~= 0 then
  add('quantity', more)
  add('free', more)
end
redis.call('HSET', POOL, 'state', state, 'closes', closes)
if state ~= 'CLOSED' then
  return { 'DONE', serve_queue(writer, limit) }
end
add('withdrawn', number('free'))
redis.call('HSET', POOL, 'free', 0)
redis.call('DEL', QUEUE, ROOM)
return { 'DONE', { append(writer, 'CLOSED') } }
