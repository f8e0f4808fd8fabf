// What the language server says, as far as the workbench reads it. docs/formats.md describes Tenon's own parts.

import type { Text } from '@codemirror/state';

export interface Position { line: number; character: number }
export interface Range { start: Position; end: Position }
export interface TextEdit { range: Range; newText: string }
export interface Problem { range: Range; severity: number; message: string; source?: string; relatedInformation?: { message: string; location: { uri: string; range: Range } }[] }

export interface Result {
  goal: number | null;
  range: Range;
  kind: string;
  system: string;
  property: string;
  namesCulprit?: boolean;
  verdict: 'holds' | 'violated' | 'unknown';
  wanted: boolean;
  title: string;
  text: string;
}

export interface View { results: Result[]; diagnostics: Problem[]; page: string | null; holes?: boolean }
export interface Fix { title: string; edits: TextEdit[]; diff: string; changes?: string[]; costs?: string[]; difference?: string; kind?: string; grounds?: string[] }
export interface Trial { title: string; text: string; diff?: string; results: { system: string; property: string; reason: string; notes: string[] }[] }
export interface Repairs { title: string; text: string; fixes: Fix[] }

export const requestCancelled = -32800, contentModified = -32801;

export class RequestError extends Error {
  constructor(readonly code: number, message: string) {
    super(message);
  }
}

export function positionAt(text: Text, offset: number): Position {
  const line = text.lineAt(offset);
  return { line: line.number - 1, character: offset - line.from };
}

function offsetAt(text: Text, { line, character }: Position): number {
  return line < text.lines ? Math.min(text.line(line + 1).from + character, text.line(line + 1).to) : text.length;
}

export function spanOf(text: Text, { start, end }: Range): { from: number; to: number } {
  return { from: offsetAt(text, start), to: offsetAt(text, end) };
}
