// The example that `npm start` runs and `npm run editor` opens.
export const TOUR = 'examples/tour.syncline';
