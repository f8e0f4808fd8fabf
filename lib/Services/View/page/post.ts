// The messages that threads pass through shared containers. Each runs down beside its sender until its last receipt.

/** What one step has sent. Those of a lane that are under way at the same time have different tracks. */
interface Posting {
  from: number;
  sent: number;
  last: number;
  track: number;
}

function textOfReceipt({ container, text, sent }: ReceiptData): string {
  return container ? `${container}: ${text} from step ${sent}` : `${text} in step ${sent}`;
}

class Post {
  private readonly postings = new Map<number, Posting>();
  private readonly arrivals = new Map<number, ReceiptData[]>();

  /** The receipts are in the order of the run. */
  constructor(receipts: ReceiptData[]) {
    for (const receipt of receipts) {
      const { from, sent, received } = receipt;
      this.postings.set(sent, { from, sent, last: received, track: 0 });
      this.arrivals.set(received, [...this.receivedAt(received), receipt]);
    }
    const busyUntil: number[][] = [];
    for (const posting of [...this.postings.values()].sort((a, b) => a.sent - b.sent)) {
      const tracks = (busyUntil[posting.from] ??= []);
      while (tracks[posting.track] >= posting.sent) ++posting.track;
      tracks[posting.track] = posting.last;
    }
  }

  receivedAt(position: number): ReceiptData[] {
    return this.arrivals.get(position) ?? [];
  }

  sentAt(position: number): Posting {
    return this.postings.get(position)!;
  }

  underWayAt(position: number): Posting[] {
    return [...this.postings.values()].filter(({ sent, last }) => sent <= position && position <= last);
  }
}
