// at-wat/mqtt-go, issue 152: after a reconnection the client starts over with PUBLISH, and a QoS 2 message is delivered twice.
// The fix: it repeats the packet that was not acknowledged, which may be PUBREL.
mtype = {publish, pubrec, pubrel, pubcomp};
chan up = [1] of {mtype, bit}; chan down = [1] of {mtype, bit};
chan reconnect = [0] of {bit};
byte copies;
inline clear(c) { if :: c?_,_ :: empty(c) fi }
active proctype Client() {
  mtype next = publish, reply; bit id;
  do ::
    up!next,id;
    if
    :: down?reply,_;
       if :: reply == pubrec -> next = pubrel
       :: else -> assert(copies == 1); copies = 0; next = publish; id = 1-id fi
    :: reconnect!0; next = publish
    fi
  od
}
active proctype Broker() {
  mtype kind; bit id; bool known[2];
  do
  :: up?kind,id;
     if :: kind == publish && !known[id] -> copies++; assert(copies == 1) :: else fi;
     known[id] = kind == publish;
     down!(kind == publish -> pubrec : pubcomp),id
  :: atomic { reconnect?_; clear(up); clear(down) }
  od
}
