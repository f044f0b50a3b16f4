// Plays an internet radio station.
export function playStation(station: { readonly id: string; readonly name: string }): void {
  void new Audio(`/api/stations/${station.id}/audio`).play();
}
